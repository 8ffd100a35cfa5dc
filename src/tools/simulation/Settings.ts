/** The settings of a simulation. */
import type { AnyGame } from "../../games/Game.ts"
import type { ElectionBy } from "../../layers/peer/engine/Engine.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { type FaultKind, faultKinds } from "./faults/Fault.ts"
import type { Script } from "./faults/Script.ts"

/**
 * In `safety` mode, faults continue to the end of the run. In `liveness` mode they then stop, and the cluster must
 * settle and shut down cleanly.
 */
export type Mode = "safety" | "liveness"

export interface Settings {
  /** From 0 to 2^64 - 1. */
  readonly seed: bigint
  readonly nodes: number
  /** The number of thin clients. With 0 the cluster is a mesh, in which every player is a node. */
  readonly players: number
  readonly transport: "tcp" | "udp"
  readonly durationMs: number
  readonly game: AnyGame
  /** The main room's options, or null for the game's defaults. */
  readonly room: RoomOptions | null
  readonly kinds: ReadonlyArray<FaultKind>
  /** If true, every kind in `kinds` occurs at least once. Otherwise the seed selects a subset. */
  readonly every: boolean
  readonly mode: Mode
  /** The election algorithm. Raft implies `quorum` and disables `preempt`. */
  readonly election: ElectionBy
  readonly quorum: boolean
  readonly preempt: boolean
  /**
   * Runs the bully election without the head start for the highest node.
   * @default false
   */
  readonly textbook?: boolean
  /**
   * Runs a private cluster, with real encryption and keys drawn from the seed. The fault `lies` is left out, because it
   * rewrites messages on the network.
   * @default false
   */
  readonly private?: boolean
  /**
   * Connects the machines as the internet does, by paths that the seed selects: round trips of 20 to 300 ms, jitter,
   * loss, unequal delays in the two directions, and nodes that reach each other only through another node.
   * @default false
   */
  readonly internet?: boolean
  /** The indexes of the planned faults to inject, or null for all. */
  readonly only: ReadonlyArray<number> | null
  /** A hand-written scenario. If it is given, `kinds` and `every` are ignored. */
  readonly script?: Script
  /**
   * Also checks every call of the game's rules: it must not throw, mutate the state, depend on anything but its
   * arguments, or return a state that other nodes would refuse.
   * @default false
   */
  readonly checkRules?: boolean
  /**
   * Delivers the results of matches to a simulated backend, and checks that. A game's own effects always are.
   * @default false
   */
  readonly results?: boolean
  /**
   * A later version of `game`, with a migration from it. Each machine restarts with it during the run, and its player
   * returns to the same seat.
   */
  readonly upgrade?: AnyGame | undefined
}

/** Five nodes play for a minute, with every kind of fault enabled. */
export const defaults: Omit<Settings, "seed" | "game"> = {
  nodes: 5,
  players: 0,
  transport: "tcp",
  durationMs: 60_000,
  room: null,
  kinds: faultKinds,
  every: false,
  mode: "liveness",
  election: "bully",
  quorum: false,
  preempt: true,
  only: null
}
