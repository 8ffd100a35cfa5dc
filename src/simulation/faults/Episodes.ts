/**
 * Plans the faults that strain a majority protocol. Independent faults almost never line up as its bugs require, so
 * these come in episodes: one split, the changes of members around it, and then nodes that change sides.
 */
import type { Chance } from "../time/Chance.ts"
import type { Fault, FaultKind } from "./Fault.ts"

const kinds = ["split", "join", "leave", "handover", "late", "slow-snapshot"] as const

export type Kind = typeof kinds[number]

export const isKind = (kind: FaultKind): kind is Kind => kinds.some((one) => one === kind)

export interface Options {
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

export const draw = (chance: Chance, options: Options): ReadonlyArray<Timed> => {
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
