/** Between the lab's page and the worker that has a run. */
import type { Entry } from "../protocol/Trace.ts"
import type { Action, ElectionName, Scenario } from "./Scenario.ts"

export interface Frame {
  readonly atMs: number
  readonly lane: number
  readonly clock: number
  /** Three numbers for each: x, y, and its player's lane, or one of `things`. */
  readonly squares: ReadonlyArray<number>
}

/** `ghost`: where the newest view has a player that is drawn elsewhere. */
export const things = { gatherable: -1, ghost: -2 }

/** What has happened since the last ones. `ends`: of messages that were told before, by their place among all entries. */
export interface News {
  readonly untilMs: number
  readonly entries: Array<Entry>
  readonly ends: Array<readonly [number: number, endMs: number, isLost: boolean]>
  readonly frames: Array<Frame>
}

/** `begin` takes the place of the run before, and has no news up to `knownMs`; `act` is for a time that has not come yet. */
export type Wish =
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

export type Answer = { readonly id: number; readonly news: News } | { readonly replay: Uint8Array | null }
