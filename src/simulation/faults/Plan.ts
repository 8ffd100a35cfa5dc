/**
 * Generates a fault plan from a seed. The plan is fixed before the run starts, so that the shrinker can leave faults
 * out.
 */
import type { Chance } from "../time/Chance.ts"
import * as Episodes from "./Episodes.ts"
import { type Fault, type FaultKind, mistakeKinds, type PlannedFault, weightOf } from "./Fault.ts"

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

type SingleKind = Exclude<FaultKind, Episodes.Kind>
type SingleOptions = Omit<PlanOptions, "kinds"> & { readonly kinds: ReadonlyArray<SingleKind> }

/** Mistakes and episodes come from streams of their own and are numbered last, so that they shift no other fault. */
export const draw = (chance: Chance, options: PlanOptions): ReadonlyArray<PlannedFault> => {
  const { every, kinds } = options
  const singles = drawSingles(chance, { ...options, kinds: kinds.filter((kind) => !Episodes.isKind(kind)) })
  const own = chance.stream("episodes")
  const allowed = kinds.filter(Episodes.isKind)
  if (allowed.length === 0 || !(every || singles.length === 0 || own.happens(episodesShare))) return singles
  const kept = !every && own.happens(onlyEpisodesShare) ? [] : singles
  const episodes = Episodes.draw(own, { ...options, kinds: every ? allowed : swarm(own, allowed, 0.65) })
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
    "organ": () => ({ slot: slot(), which: chance.float(), downMs }),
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
