/** Wide-area paths between the machines of a run. They are not faults: they last for the whole run. */
import { type Conditions, wholeCable } from "../../layers/node/virtual/VirtualPaths.ts"
import type { Chance } from "./time/Chance.ts"

/** The internet between a run's machines. Lists are indexed by slot, and times are in milliseconds. */
export interface Paths {
  /** The delay from each machine to the middle of the network. A packet takes its sender's and its receiver's. */
  readonly upMs: ReadonlyArray<number>
  /**
   * The delay from the middle of the network to each machine.
   * @default upMs
   */
  readonly downMs?: ReadonlyArray<number>
  /**
   * The maximum random extra delay of a packet.
   * @default 0
   */
  readonly jitterMs?: number
  /**
   * The fraction of packets lost in each direction.
   * @default 0
   */
  readonly loss?: number
  /**
   * Pairs that cannot reach each other directly, like two players behind strict NATs.
   * @default []
   */
  readonly relayed?: ReadonlyArray<readonly [number, number]>
}

/** The range of round trips between two machines, without jitter. */
const roundTripMsMin = 20
const roundTripMsMax = 300

/** Draws paths for `machines` machines, of which the first `nodes` can relay for each other. */
export const draw = (chance: Chance, nodes: number, machines: number): Paths => {
  const farthestMs = chance.pick([60, 120, 200, roundTripMsMax])
  const accessMs = Array.from({ length: machines }, () => chance.between(roundTripMsMin, farthestMs) / 2)
  const upMs = accessMs.map((ms) => ms * chance.between(0.25, 0.75))
  // The last node stays linked to all others, so every pair has a relay.
  const order = chance.shuffled(Array.from({ length: nodes }, (_, slot) => slot)).slice(0, -1)
  const share = chance.pick([0, 0.2, 0.5])
  return {
    upMs,
    downMs: accessMs.map((ms, slot) => ms - upMs[slot]!),
    jitterMs: chance.pick([2, 10, 20, 40]),
    loss: chance.pick([0, 0, 0.005, 0.02]),
    relayed: order.flatMap((one, at) =>
      order.slice(0, at).filter(() => chance.happens(share)).map((other) => [other, one] as const)
    )
  }
}

export const isRelayed = ({ relayed = [] }: Paths, one: number, other: number): boolean =>
  relayed.some(([a, b]) => (a === one && b === other) || (a === other && b === one))

/** Whether these machines can all reach each other, directly or through one another. */
export const areConnected = (paths: Paths, slots: ReadonlyArray<number>): boolean => {
  const reached = new Set(slots.slice(0, 1))
  for (const one of reached) for (const other of slots) if (!isRelayed(paths, one, other)) reached.add(other)
  return reached.size === slots.length
}

const delayMs = ({ upMs, downMs = upMs }: Paths, from: number, to: number): number =>
  (upMs[from] ?? 0) + (downMs[to] ?? 0)

const roundTripMs = (paths: Paths, one: number, other: number): number =>
  delayMs(paths, one, other) + delayMs(paths, other, one) + 2 * (paths.jitterMs ?? 0)

/** The longest round trip between two machines, including jitter and a relay if any pair needs one. */
export const longestMs = (paths: Paths): number => {
  const slots = paths.upMs.map((_, slot) => slot)
  const direct = slots.flatMap((one) => slots.slice(0, one).map((other) => roundTripMs(paths, one, other)))
  return Math.max(0, ...direct) * (paths.relayed?.length ? 2 : 1)
}

/** A stream notices a loss once a few later packets have been acknowledged, which takes about this long. */
const lossNoticedMs = 50

/** How long it takes to resend a lost packet once on the longest path, or 0 if the paths lose none. */
export const resendMs = (paths: Paths): number => paths.loss ? longestMs(paths) + lossNoticedMs : 0

/** The conditions from one slot to another, on top of those that all paths share. */
export const conditionsOf = (paths: Paths, from: number, to: number, shared: Conditions = wholeCable): Conditions => ({
  ...shared,
  latencyMs: shared.latencyMs + delayMs(paths, from, to),
  jitterMs: Math.max(shared.jitterMs, paths.jitterMs ?? 0),
  loss: Math.max(shared.loss, paths.loss ?? 0),
  retransmitMs: roundTripMs(paths, from, to) + lossNoticedMs
})
