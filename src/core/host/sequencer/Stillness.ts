/** Once an empty tick has changed nothing and has not read the clock, the next will do the same, until a timer is due. */
import type { AnyRules, RoomState } from "../../room/Room.ts"
import { awaitsClock } from "../../room/Stepless.ts"

const counters: ReadonlySet<string> = new Set(["seq", "clock", "time"])

/** Whether only time has passed between two states of a room. A `step` that returns a copy, or reads the clock, counts as a change. */
export const isUnchanged = (before: RoomState, after: RoomState): boolean =>
  before.game === after.game && !awaitsClock(after.game) && before.time?.deadlineMs === after.time?.deadlineMs &&
  (Object.keys(after) as Array<keyof RoomState>).every((key) => before[key] === after[key] || counters.has(key))

/** Whether somebody keeps time by the room's ticks, as predicting clients and bots do. */
export const needsTicks = (rules: AnyRules, { match, seats }: RoomState): boolean =>
  Boolean(rules.prediction) || (match?.substituted.length ?? 0) > 0 || seats.some(({ profile }) => profile.bot === true)
