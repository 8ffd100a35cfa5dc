/** The messages between the lab's page and the worker that executes a run. */
import type { Entry } from "../protocol/Trace.ts"
import type { Action, ElectionName, Scenario } from "./Scenario.ts"

export interface Frame {
  readonly atMs: number
  readonly lane: number
  readonly clock: number
  /** Three numbers per square: x, y, and either its player's lane or one of `things`. */
  readonly squares: ReadonlyArray<number>
}

/** Squares that are not players. `ghost` marks the confirmed position of a predicted player. */
export const things = { gatherable: -1, ghost: -2 }

/** Everything since the previous update. `ends` records the arrival or loss of messages, by their entry index. */
export interface Update {
  readonly untilMs: number
  readonly entries: Array<Entry>
  readonly ends: Array<readonly [number: number, endMs: number, isLost: boolean]>
  readonly frames: Array<Frame>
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
