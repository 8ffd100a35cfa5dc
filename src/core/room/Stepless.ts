/** Recognises the ticks that a room can go without. */
import type { Event } from "../../protocol/Event.ts"
import type { AnyRules, Transition } from "./Rules.ts"

interface Stepped extends Pick<AnyRules, "has" | "hasGainedStep"> {
  readonly ordering?: "tick" | "committed"
  readonly prediction?: unknown
}

/** Whether the game's rooms may go without ticks. Predicting clients set their clocks by ticks, and so need them all. */
export const mayIdle = ({ has, ordering, prediction }: Stepped): boolean =>
  !has.step && ordering !== "committed" && !prediction

/** Like `mayIdle`, for the rules that are loaded at the moment. */
export const idlesNow = (game: Stepped): boolean => mayIdle(game) && game.hasGainedStep?.() !== true

const waiting = /* @__PURE__ */ new WeakSet<object>()

/** Records the result of `step` on the state `before`. */
export const noteStep = (before: unknown, { hasReadClock, state }: Transition): void => {
  if (hasReadClock && state === before) waiting.add(state as object)
}

/** Whether `step` has left this state as it is, but has read the clock, and so may change it at any later tick. */
export const awaitsClock = (state: unknown): boolean => waiting.has(state as object)

/** How far the event advances the room's clock. */
export const ticksOf = (event: Event): number => event._tag === "tick" ? 1 : event._tag === "idled" ? event.ticks : 0
