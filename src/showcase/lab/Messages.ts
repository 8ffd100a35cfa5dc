/** The messages between the lab's page and the worker that executes a run. */
import type { Entry } from "../../protocol/Trace.ts"
import type { Action, ElectionName, Scenario } from "./Scenario.ts"

export interface Frame {
  readonly atMs: number
  readonly lane: number
  readonly clock: number
  /**
   * Three numbers per square: x, y, and either its player's lane or one of `things`. In Raftian a square is a city, and
   * x is its health.
   */
  readonly squares: ReadonlyArray<number>
}

/** Squares that are not players. `ghost` marks the confirmed position of a predicted player. */
export const things = { gatherable: -1, ghost: -2 }

/** Numbers by lane. */
export type PerLane = ReadonlyArray<readonly [lane: number, value: number]>

/** The end of a log. It is Raft's log for Raftian and under `election raft`, and otherwise the room's events. */
export interface LogTail {
  readonly last: number
  /** The last entry that is committed, or that clients may see. */
  readonly commit: number
  /** The terms or epochs of the last few entries, oldest first. */
  readonly terms: ReadonlyArray<number>
}

/** How many entries a `LogTail` describes. */
export const tailMax = 10

/** A node's state from `atMs` on, as read from the running node. */
export interface NodeState {
  readonly atMs: number
  readonly lane: number
  readonly role: string
  readonly epoch?: number | undefined
  /** Set on a member of a Raft group. `vote` is a lane. */
  readonly raft?: { readonly term: number; readonly vote: number | null }
  readonly timer?: { readonly name: string; readonly startedMs: number; readonly timeoutMs: number } | undefined
  readonly log?: LogTail | undefined
  /** On a leader, how far each follower's log is known to match its own. */
  readonly match?: PerLane
  /** The number of each player's last applied input. */
  readonly applied?: PerLane
  /** On the thin client, the number of its last input. */
  readonly sent?: number
}

/**
 * Everything since the previous update. `ends` records the arrival or loss of messages, and `ignored` why their
 * recipients ignored them, both by entry index. `steps` holds the times at which `step` lines were reached.
 */
export interface Update {
  readonly untilMs: number
  readonly entries: Array<Entry>
  readonly ends: Array<readonly [number: number, endMs: number, lost: string | null]>
  readonly ignored: Array<readonly [number: number, why: string]>
  readonly frames: Array<Frame>
  readonly states: Array<NodeState>
  readonly steps: Array<number>
}

/** `begin` replaces the current run and reports nothing up to `knownMs`. `act` schedules a future action. */
export type Command =
  | {
    readonly _tag: "begin"
    readonly id: number
    readonly scenario: Scenario
    readonly election: ElectionName
    readonly knownMs: number
  }
  | { readonly _tag: "advance"; readonly toMs: number }
  | { readonly _tag: "act"; readonly action: Action }
  | { readonly _tag: "replay" }

export type Answer = { readonly id: number; readonly update: Update } | { readonly replay: Uint8Array | null }
