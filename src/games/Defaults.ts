/** The members that `define` adds to a game that lacks them. Stored matches depend on them, so they never change. */
import { Schema } from "effect"
import { asStandIn } from "../core/room/Stepless.ts"
import type { AnyGame, Outcome } from "./Contract.ts"

const unchanged = (state: unknown): unknown => state

export const defaults = {
  name: "game",
  version: 1,
  tickRate: 20,
  ordering: "tick",
  seats: { min: 1, max: 8 },
  Input: Schema.Null,
  join: unchanged,
  leave: unchanged,
  step: /* @__PURE__ */ asStandIn((state: unknown): unknown => state, () => true),
  view: unchanged,
  outcome: (): Outcome => ({ standings: [], winner: null, over: false })
} satisfies Partial<AnyGame>

/** A complete game keeps its identity. */
export const withDefaults = (given: Partial<AnyGame>): AnyGame => {
  const missing = Object.entries(defaults).filter(([name]) => Reflect.get(given, name) === undefined)
  if (missing.length === 0) return given as AnyGame
  const { match, seats = { min: 1, max: Math.max(defaults.seats.max, match?.players(match.defaults).max ?? 0) } } =
    given
  return { ...given, ...Object.fromEntries(missing), seats } as AnyGame
}
