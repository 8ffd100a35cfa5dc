/** Keeps account ids out of the logs that hostless writes to a file or a collector, which `erase` does not reach. */
import { Context } from "effect"
import type { RoomState } from "../../core/room/Room.ts"

/** Call it with an account's id before logging text that may quote it. Such a log then has a pseudonym in its place. */
export class LoggedAccounts extends Context.Reference<LoggedAccounts>()("hostless/LoggedAccounts", {
  defaultValue: (): (id: string) => void => () => {}
}) {}

/** The accounts that a room's events, effects and errors may quote. */
export const accountsIn = ({ former, seats }: RoomState): ReadonlyArray<string> => [
  ...former?.ids ?? [],
  ...seats.flatMap(({ account }) => account?.id ?? [])
]
