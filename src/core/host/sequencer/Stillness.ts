/** Without a context, `step` sees no clock. So once an empty tick has changed nothing, neither will the next, until a timer is due. */
import type { AnyRules, RoomState } from "../../room/Room.ts"
import { mayIdle } from "../../room/Stepless.ts"

const counters: ReadonlySet<string> = new Set(["seq", "clock", "time"])

/** Whether only time has passed between two states of a room. A `step` that returns a copy counts as a change. */
export const isUnchanged = (before: RoomState, after: RoomState): boolean =>
  before.game === after.game && before.time?.deadlineMs === after.time?.deadlineMs &&
  (Object.keys(after) as Array<keyof RoomState>).every((key) => before[key] === after[key] || counters.has(key))

/** Whether somebody keeps time by the room's ticks, as predicting clients, bots and a `step` with a context do. */
export const needsTicks = (rules: AnyRules, { match, seats }: RoomState): boolean =>
  Boolean(rules.prediction) || (rules.context !== undefined && !mayIdle(rules)) ||
  (match?.substituted.length ?? 0) > 0 || seats.some(({ profile }) => profile.bot === true)
