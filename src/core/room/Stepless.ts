/** Recognises a game without `step`. `define` gives it a stand-in, which has a mark that wrappers must pass on. */
import type { Event } from "../../protocol/Event.ts"

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const key = Symbol.for("hostless/Stepless")

interface Stepped {
  readonly step: object
  readonly ordering?: "tick" | "committed"
  readonly prediction?: unknown
}

const markOf = (step: object): (() => boolean) | undefined => Reflect.get(step, key)

/** `isMissing` turns false if reloaded rules have a `step`. */
export const asStandIn = <Step extends object>(step: Step, isMissing: () => boolean): Step =>
  Object.assign(step, { [key]: isMissing })

export const withMarkOf = <Rule extends object>(rule: object, wrapper: Rule): Rule => {
  const mark = markOf(rule)
  return mark === undefined ? wrapper : asStandIn(wrapper, mark)
}

/** Whether the game's rooms may go without ticks. Predicting clients set their clocks by ticks, and so need them all. */
export const mayIdle = ({ ordering, prediction, step }: Stepped): boolean =>
  markOf(step) !== undefined && ordering !== "committed" && !prediction

/** Like `mayIdle`, for the rules that are loaded at the moment. */
export const idlesNow = (game: Stepped): boolean => mayIdle(game) && markOf(game.step)!()

/** How far the event advances the room's clock. */
export const ticksOf = (event: Event): number => event._tag === "tick" ? 1 : event._tag === "idled" ? event.ticks : 0
