/**
 * Generates a fault plan from a seed. The plan is fixed before the run starts, so that the shrinker can leave faults
 * out.
 */
import type { Chance } from "../time/Chance.ts"
import { type Fault, type FaultKind, mistakeKinds, type PlannedFault, weightOf } from "./Fault.ts"

// -------------------------------------------------------------------- episodes

// Plans the faults that strain a majority protocol. Independent faults almost never line up as its bugs require, so
// these come in episodes: one split, the changes of members around it, and then nodes that change sides.

const kinds = ["split", "join", "leave", "handover", "late", "slow-snapshot"] as const

type Kind = typeof kinds[number]

const isKind = (kind: FaultKind): kind is Kind => kinds.some((one) => one === kind)

interface Options {
  readonly machines: number
  /** The first `nodes` machines run nodes, and the others thin clients. */
  readonly nodes: number
  readonly fromMs: number
  readonly toMs: number
  /** Each of these kinds occurs at least once. */
  readonly kinds: ReadonlyArray<FaultKind>
}

interface Timed {
  readonly atMs: number
  readonly fault: Fault
}

/** The founders get this long to form a cluster, and each episode at most this long to play out. */
const foundingMs = 3_000
const episodeMs = 14_000
/** Steps are this far apart, so that the cluster sometimes finishes its reaction to the previous one and sometimes not. */
const stepsMs = [[20, 500], [300, 1_500], [1_200, 2_400]] as const

const drawEpisodes = (chance: Chance, options: Options): ReadonlyArray<Timed> => {
  const { kinds, nodes, toMs } = options
  const fromMs = options.fromMs + Math.min(foundingMs, (toMs - options.fromMs) / 4)
  const newcomers = kinds.includes("join") ? Math.min(nodes - 1, chance.pick([1, 2, 2, 2, 3, nodes - 1])) : 0
  const vacant = new Set(chance.shuffled(slotsUpTo(nodes)).slice(0, newcomers))
  const many = Math.ceil((toMs - fromMs) / episodeMs)
  const forMs = (toMs - fromMs) / many
  return slotsUpTo(many).flatMap((i) => {
    const episode = { ...options, fromMs: fromMs + i * forMs, toMs: fromMs + (i + 1) * forMs }
    const isOn = (kind: FaultKind): boolean => kinds.includes(kind) && (i === 0 || chance.happens(0.7))
    return [
      ...reshaping(chance, episode, vacant, isOn),
      ...isOn("handover") ? handovers(chance, episode) : [],
      ...(["late", "slow-snapshot"] as const).filter(isOn).map((kind) => delays(chance, episode, kind))
    ]
  }).sort((a, b) => a.atMs - b.atMs)
}

const slotsUpTo = (length: number): Array<number> => Array.from({ length }, (_, slot) => slot)

/** The joins, the leaves and the split of one episode. Updates `vacant`, the machines without a node. */
const reshaping = (
  chance: Chance,
  { fromMs, kinds, machines, nodes, toMs }: Options,
  vacant: Set<number>,
  isOn: (kind: FaultKind) => boolean
): ReadonlyArray<Timed> => {
  const present = chance.shuffled(slotsUpTo(nodes).filter((slot) => !vacant.has(slot)))
  const joiners = kinds.includes("join") ? [...vacant] : []
  const leavers = isOn("leave")
    ? chance.shuffled(present).slice(0, Math.min(present.length - 1, chance.pick([1, 1, 2])))
    : []
  const changes = chance.shuffled([
    ...joiners.map((slot): Fault => ({ kind: "join", slot })),
    ...leavers.map((slot): Fault => ({ kind: "leave", slot }))
  ])
  // A founder that is alone can leave only once others have joined.
  if (present.length === 1 && joiners.length > 0 && kinds.includes("leave")) {
    leavers.push(present[0]!)
    changes.push({ kind: "leave", slot: present[0]! })
  }
  for (const slot of joiners) vacant.delete(slot)
  for (const slot of leavers) vacant.add(slot)

  // The split mostly comes first, and otherwise interrupts the changes or follows them closely.
  const splitAt = present.length > 2 && chance.happens(0.75)
    ? 0
    : chance.happens(0.6)
    ? changes.length
    : chance.below(changes.length + 1)
  const [minMs, maxMs] = splitAt === 0 && chance.happens(0.6) ? stepsMs[2] : chance.pick(stepsMs)
  const stepMsMax = (toMs - fromMs) / (changes.length + 3)
  let nowMs = fromMs
  const timesMs = slotsUpTo(changes.length + 1).map((i) =>
    i === 0 ? nowMs : nowMs += Math.min(stepMsMax, chance.between(minMs, maxMs))
  )
  const timed = changes.map((fault, i) => ({ atMs: timesMs[i < splitAt ? i : i + 1]!, fault }))
  if (!isOn("split")) return timed

  const atMs = timesMs[splitAt]!
  const largestMinority = Math.max(1, Math.floor((present.length - 1) / 2))
  const size = chance.happens(0.7) ? largestMinority : 1 + chance.below(Math.max(1, present.length - 1))
  const strayShare = chance.pick([0, 0, 0, 0.5])
  const side = [
    ...present.slice(0, size),
    ...joiners.filter(() => chance.happens(strayShare)),
    ...slotsUpTo(machines).slice(nodes).filter(() => chance.happens(0.5))
  ].sort((a, b) => a - b)
  // Mostly the old members drift to the small side, until it has a majority of the members that it knows.
  const movers = (chance.happens(0.75) ? present.slice(size) : chance.shuffled(slotsUpTo(nodes)))
    .slice(0, chance.pick([0, 1, 1, 1, 2, 3]))
  const moveEveryMs = (toMs - nowMs) / (movers.length + 2)
  const movesMs = movers.map(() => Math.round((nowMs += moveEveryMs * chance.between(0.5, 1)) - atMs))
  const forMs = Math.round(nowMs + moveEveryMs * chance.between(0.7, 1.5) - atMs)
  return [...timed, { atMs, fault: { kind: "split", side, movers, movesMs, forMs } }]
}

const handovers = (chance: Chance, { fromMs, toMs }: Options): ReadonlyArray<Timed> =>
  slotsUpTo(Math.ceil((toMs - fromMs) / chance.pick([600, 1_200, 5_000]))).map(() => ({
    atMs: chance.between(fromMs, toMs),
    fault: { kind: "handover", which: chance.float() }
  }))

/** The last delayed message arrives within the episode, because stopping the faults does not release it early. */
const delays = (chance: Chance, { fromMs, toMs }: Options, kind: "late" | "slow-snapshot"): Timed => {
  const lateMs = Math.round(
    Math.min((toMs - fromMs) / 3, chance.pick(kind === "late" ? [300, 600, 600, 2_000, 5_000] : [500, 1_500, 4_000]))
  )
  const forMs = Math.floor(toMs - fromMs - lateMs)
  const share = chance.pick(lateMs > 1_000 ? [0.02, 0.1] : [0.1, 0.3, 0.5])
  return { atMs: fromMs, fault: kind === "late" ? { kind, share, lateMs, forMs } : { kind, lateMs, forMs } }
}

// -------------------------------------------------------------------- the plan

export interface PlanOptions {
  readonly machines: number
  /** The first `nodes` machines run nodes, and the others thin clients. */
  readonly nodes: number
  /** Faults start within this interval, in milliseconds since the start of the run. */
  readonly fromMs: number
  readonly toMs: number
  /** The allowed kinds. */
  readonly kinds: ReadonlyArray<FaultKind>
  /**
   * If true, every kind occurs at least once. Otherwise the seed selects a subset (swarm testing: Groce et al., ISSTA
   * 2012).
   */
  readonly every: boolean
}

/**
 * The packet sizes that pass an MTU black hole, besides heartbeats: almost nothing (as in a game with large ticks),
 * small messages, or the minimum that IPv4 guarantees.
 */
const passingBytes = [12, 250, 524]

/** The range of the mean time between faults, in milliseconds. It yields both calm and stormy runs. */
const pauseMsMin = 300
const pauseMsMax = 4_000

/** Operators' mistakes take seconds to play out, so they are rarer: one in this time, in a fifth of the swarm's runs. */
const mistakeEveryMs = 12_000
const mistakesShare = 0.2

/** This share of the swarm's runs has episodes. Other faults would often cut them short, so many have nothing else. */
const episodesShare = 0.5
const onlyEpisodesShare = 0.5

type SingleKind = Exclude<FaultKind, Kind>
type SingleOptions = Omit<PlanOptions, "kinds"> & { readonly kinds: ReadonlyArray<SingleKind> }

/** Mistakes and episodes come from streams of their own and are numbered last, so that they shift no other fault. */
export const draw = (chance: Chance, options: PlanOptions): ReadonlyArray<PlannedFault> => {
  const { every, kinds } = options
  const singles = drawSingles(chance, { ...options, kinds: kinds.filter((kind) => !isKind(kind)) })
  const own = chance.stream("episodes")
  const allowed = kinds.filter(isKind)
  if (allowed.length === 0 || !(every || singles.length === 0 || own.happens(episodesShare))) return singles
  const kept = !every && own.happens(onlyEpisodesShare) ? [] : singles
  const episodes = drawEpisodes(own, { ...options, kinds: every ? allowed : swarm(own, allowed, 0.65) })
  return kept.concat(episodes.map((planned, i) => ({ index: kept.length + i, ...planned })))
}

const drawSingles = (chance: Chance, options: SingleOptions): ReadonlyArray<PlannedFault> => {
  const { every, fromMs, kinds, toMs } = options
  const plan = drawFailures(chance, { ...options, kinds: kinds.filter((kind) => !mistakeKinds.includes(kind)) })
  const own = chance.stream("mistakes")
  const mistakes = own.shuffled(kinds.filter((kind) => mistakeKinds.includes(kind)))
  if (mistakes.length === 0 || !(every || plan.length === 0 || own.happens(mistakesShare))) return plan
  const many = Math.max(every ? mistakes.length : 1, Math.round((toMs - fromMs) / mistakeEveryMs))
  const times = Array.from({ length: many }, () => own.between(fromMs, toMs)).sort((a, b) => a - b)
  return plan.concat(times.map((atMs, i) => ({
    index: plan.length + i,
    atMs,
    fault: make(own, mistakes[i] ?? own.pick(mistakes), options, toMs - atMs)
  })))
}

const drawFailures = (chance: Chance, options: SingleOptions): ReadonlyArray<PlannedFault> => {
  const { fromMs, kinds, toMs } = options
  if (kinds.length === 0) return []
  const chosen = options.every ? kinds : swarm(chance, kinds, 0.4)
  const meanMs = chance.between(pauseMsMin, pauseMsMax)
  const plan: Array<{ atMs: number; fault: Fault }> = []
  if (chosen.includes("clock-drift")) plan.push({ atMs: 0, fault: make(chance, "clock-drift", options, toMs) })
  const timed = chosen.filter((kind) => kind !== "clock-drift")
  const share = Object.fromEntries(timed.map((kind) => [kind, weightOf(kind)])) as Partial<Record<SingleKind, number>>
  const owed = options.every ? chance.shuffled(timed) : []
  const many = Math.max(owed.length, Math.round((toMs - fromMs) / meanMs))
  if (timed.length > 0) {
    const times = Array.from({ length: many }, () => chance.between(fromMs, toMs)).sort((a, b) => a - b)
    for (const atMs of times) {
      plan.push({ atMs, fault: make(chance, owed.pop() ?? chance.weighted(share), options, toMs - atMs) })
    }
  }
  return plan.map((planned, index) => ({ index, ...planned }))
}

/** Selects a random, non-empty subset of the kinds. */
const swarm = <K>(chance: Chance, kinds: ReadonlyArray<K>, share: number): ReadonlyArray<K> => {
  const chosen = kinds.filter(() => chance.happens(share))
  return chosen.length > 0 ? chosen : [chance.pick(kinds)]
}

/**
 * `restMs` is the time until faults stop. It limits faults that delay packets, because stopping does not release those
 * early.
 */
const make = (chance: Chance, kind: SingleKind, { machines, nodes }: PlanOptions, restMs: number): Fault => {
  const slot = () => chance.below(machines)
  const all = Array.from({ length: machines }, (_, i) => i)
  /** A non-empty proper subset of the machines. */
  const side = () => chance.shuffled(all).slice(0, 1 + chance.below(Math.max(1, machines - 1))).sort((a, b) => a - b)
  const whole = (min: number, max: number) => Math.round(chance.between(min, max))
  /** Mostly short, occasionally long. */
  const lasting = (max: number) => Math.round(max * chance.float() ** 3) + 20
  const downMs = Math.round(chance.happens(0.5) ? chance.between(50, 500) : chance.between(500, 6_000))
  const apart = () => ({ side: side(), forMs: lasting(8_000) })
  const held = (max: number) => {
    const from = slot()
    const to = (from + 1 + chance.below(Math.max(1, machines - 1))) % machines
    return { from, to, forMs: Math.min(lasting(max), restMs) }
  }
  const details: { readonly [K in SingleKind]: () => Omit<Extract<Fault, { readonly kind: K }>, "kind"> } = {
    "crash": () => ({ slot: slot(), tasks: 1 + chance.below(2_000), torn: chance.happens(0.5), downMs }),
    "quit": () => ({ slot: slot(), downMs }),
    "storm": () => ({
      slots: chance.shuffled(all).slice(0, 1 + chance.below(machines)),
      crash: chance.happens(0.5),
      withinMs: whole(0, 300),
      downMs
    }),
    "pause": () => ({ slot: slot(), forMs: lasting(5_000) }),
    "slow": () => ({ slot: slot(), runMs: whole(1, 30), stopMs: whole(10, 200), forMs: lasting(6_000) }),
    "partition": apart,
    "one-way": apart,
    "bridge": () => {
      const bridge = slot()
      return { side: side().filter((one) => one !== bridge), bridge, forMs: lasting(8_000) }
    },
    "ring": () => ({ order: chance.shuffled(all), forMs: lasting(8_000) }),
    "flapping": () => ({ slot: slot(), periodMs: whole(20, 800), forMs: lasting(8_000) }),
    "latency": () => ({ latencyMs: whole(1, 60), jitterMs: whole(0, 60), forMs: lasting(8_000) }),
    "loss": () => ({ share: chance.pick([0.01, 0.05, 0.2, 0.4]), forMs: lasting(8_000) }),
    "duplication": () => ({ share: chance.pick([0.05, 0.3]), forMs: lasting(8_000) }),
    "corruption": () => ({ share: chance.pick([0.01, 0.1]), forMs: lasting(8_000) }),
    "bandwidth": () => ({ bytesPerSecond: chance.pick([20_000, 60_000, 200_000]), forMs: lasting(6_000) }),
    "clog": () => held(3_000),
    "stuck": () => held(8_000),
    "blocked": () => ({ ...held(15_000), both: chance.happens(0.5) }),
    "clog-reign": () => ({ forMs: Math.min(whole(50, 600), restMs) }),
    "disk": () => ({ slot: slot(), forMs: lasting(8_000) }),
    "full-disk": () => ({ slot: slot(), forMs: lasting(8_000) }),
    "failed-task": () => ({ slot: slot(), which: chance.float(), downMs }),
    "lies": () => ({ slot: slot(), forMs: lasting(8_000) }),
    "rules": () => ({}),
    "clock-step": () => ({ slot: slot(), stepMs: whole(-5_000, 5_000) }),
    "clock-drift": () => ({ ppm: all.map(() => whole(-500, 500)) }),
    "starved": () => ({
      slots: chance.happens(0.5) ? all : side(),
      runMs: whole(1, 10),
      waitsMs: Array.from({ length: 16 }, () => whole(10, 400)),
      forMs: whole(5_000, 60_000)
    }),
    "narrow": () => ({ ...held(15_000), both: chance.happens(0.5), passingBytes: chance.pick(passingBytes) }),
    "sparse": () => ({ pairs: sparse(chance, machines), forMs: whole(1_000, 10_000) }),
    "readdress": () => ({ slot: slot() }),
    "second-network": () => ({
      slots: chance.shuffled(all).slice(0, whole(2, machines)),
      isOnly: chance.happens(0.5),
      forMs: whole(1_000, 10_000)
    }),
    "blackout": () => ({ order: chance.shuffled(all), power: chance.happens(0.5), downMs, apartMs: lasting(3_000) }),
    "lying-disk": () => ({ slot: slot(), how: chance.pick(["flipped", "lost"] as const), downMs }),
    "wiped-dir": () => ({ slot: slot(), downMs, othersLateMs: chance.happens(0.6) ? whole(0, 5_000) : null }),
    "copied-dir": () => ({ slot: slot(), afterMs: lasting(8_000), isApart: chance.happens(0.5) }),
    "cloned-dir": () => {
      const [copied, ...others] = chance.shuffled(all.slice(0, nodes))
      return { slot: copied!, side: others.slice(0, Math.ceil(others.length / 2)), forMs: whole(1_500, 6_000) }
    },
    "restart": () => ({
      stops: chance.shuffled(all),
      starts: chance.shuffled(all),
      crash: chance.happens(0.5),
      stopApartMs: lasting(4_000),
      downMs,
      startApartMs: lasting(6_000)
    })
  }
  return { kind, ...details[kind]() } as Fault
}

/** A random spanning tree with a few extra edges. */
const sparse = (chance: Chance, machines: number): ReadonlyArray<readonly [number, number]> => {
  const order = chance.shuffled(Array.from({ length: machines }, (_, i) => i))
  return order.flatMap((one, at) => {
    const before = order.slice(0, at)
    const next = chance.below(Math.max(1, at))
    return before.filter((_, i) => i === next || chance.happens(0.2)).map((other) => [other, one] as const)
  })
}
