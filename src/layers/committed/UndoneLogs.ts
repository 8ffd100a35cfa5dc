/**
 * A node that enters another group gives up its log before it has seen the new one, and cannot know yet whether that
 * continues its rooms. So it keeps a copy, which it removes if they all turn up, and reports otherwise.
 */
import { Effect } from "effect"
import { ageOf } from "../../core/group/Carryover.ts"
import type { Stored } from "../../core/raft/Entry.ts"
import { outlives } from "../../core/replica/Losses.ts"
import type { RoomState } from "../../core/Room.ts"
import type { LogCopy } from "../../services/LogCopy.ts"
import { runner } from "../../services/Organs.ts"
import type { KeptGroup, RaftGroupStorageService } from "../../services/RaftGroupStorage.ts"
import { undoneMessage } from "../ticking/UndonePlay.ts"
import { Rooms } from "./Rooms.ts"
import type { Contents } from "./StoredLog.ts"

const lookEveryMs = 100
/** How many looks the new log gets to arrive, and then to be applied. */
const looks = { arrival: 300, applying: 10 }

const unverifiedMessage = "a Raft log was set aside, because its group was replaced by one that may lack its play"

export interface Log {
  readonly kept: KeptGroup
  readonly stored: Stored
}

/** The rooms that have had a player. Null if the log cannot be read completely. */
const playedIn = (contents: Contents | string): ReadonlyArray<RoomState> | null =>
  typeof contents === "string" || contents.unreadable.length > 0
    ? null
    : contents.rooms.filter(({ nextSeat }) => nextSeat > 1)

/** Call the returned function before the `old` log is replaced. */
export const make = Effect.fnUntraced(
  function*({ setAside }: RaftGroupStorageService, read: (log: Log) => Contents | string) {
    const rooms = yield* Rooms
    const run = yield* runner("check of replaced logs")

    const lacking = (played: ReadonlyArray<RoomState>): ReadonlyArray<RoomState> => {
      const { all } = rooms.log()!
      return played.filter((before) => !outlives(all.rooms.get(before.room) ?? all.ends.get(before.room), before))
    }

    const verify = Effect.fnUntraced(
      function*(played: ReadonlyArray<RoomState>, copy: LogCopy, hasArrived: () => boolean) {
        for (let look = 0; !hasArrived(); look++) {
          if (look === looks.arrival) return yield* Effect.logWarning(unverifiedMessage)
          yield* Effect.sleep(lookEveryMs)
        }
        for (let look = 0; look < looks.applying && lacking(played).length > 0; look++) yield* Effect.sleep(lookEveryMs)
        const names = lacking(played).map(({ room }) => room)
        yield* names.length > 0
          ? Effect.annotateLogs(Effect.logWarning(undoneMessage), { rooms: names.join(",") })
          : Effect.catchAll(copy.remove, ({ detail }) => Effect.logWarning(detail))
      },
      Effect.onInterrupt(() => Effect.logWarning(unverifiedMessage))
    )

    return Effect.fnUntraced(function*(old: Log, next: Log) {
      // A member that is admitted to its own group again was only behind.
      if (next.kept.group === old.kept.group && next.kept.welcomedAt > old.kept.welcomedAt) return
      const [played, before] = [playedIn(read(old)), rooms.log()]
      if (played?.length === 0 || setAside === undefined) return
      const copy = yield* setAside
      const withPlace = Effect.annotateLogs({ group: old.kept.group, kept: copy.place })
      if (played === null) return yield* withPlace(Effect.logWarning(unverifiedMessage))
      yield* withPlace(Effect.logInfo("keeping a copy of the Raft log while this node changes groups"))
      const hasArrived = (): boolean =>
        rooms.log() !== before && rooms.reign() !== null && ageOf(next.stored)[1] >= next.kept.welcomedAt
      run(withPlace(verify(played, copy, hasArrived)))
    })
  }
)
