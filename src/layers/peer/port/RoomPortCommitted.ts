/** `RoomPort` for a committed game outside runners. It reads this node's committed rooms, and changes none. */
import { Effect, Layer } from "effect"
import { equals } from "../../../protocol/Reign.ts"
import { RoomPort, type RoomPortService } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { LogsSetAside } from "../../../services/storage/LogsSetAside.ts"
import { Supervision } from "../../hosting/faults/Supervision.ts"
import { Rooms } from "../committed/Rooms.ts"
import { awakeEntries, foundRoom } from "./BackendReads.ts"
import { blockedEntry, pageOf } from "./Pages.ts"

const refuse = (): Effect.Effect<never, RoomsError> =>
  new RoomsError({
    reason: "unsupported",
    detail: "Outside runners, a backend can only list, read and export the rooms of a committed game. " +
      "Start the servers with --storage, or give the game ordering: \"tick\"."
  })

export const layer = Layer.scoped(
  RoomPort,
  Effect.map(
    Effect.all([CurrentGame, Election, Rooms, Supervision, LogsSetAside]),
    ([game, election, rooms, { ruleRunner }, setAside]): RoomPortService => {
      const current = Effect.gen(function*() {
        const { reign, role } = election.now()
        const log = rooms.log()
        if (log !== null && role !== "electing" && reign !== null && equals(reign, rooms.reign())) return log
        return yield* new RoomsError({ reason: "unavailable", detail: "This server has not caught up with a host." })
      })
      return {
        read: Effect.fnUntraced(function*(room) {
          const { all, blocked } = yield* current
          const state = all.rooms.get(room)
          const detail = blocked.get(room)
          if (state === undefined && detail != null) return yield* new RoomsError({ reason: "unreadable", detail })
          return foundRoom(game, state, true)
        }),
        list: (query) =>
          Effect.map(
            current,
            ({ all, blocked }) =>
              pageOf(query, {
                held: [...[...blocked.keys()].map(blockedEntry), ...awakeEntries(game, [...all.rooms.values()])]
              })
          ),
        recent: (room) =>
          Effect.map(
            current,
            ({ present }) => present.has(room) ? ruleRunner.recorder.recent(present.get(room)!) : null
          ),
        failures: (query) => Effect.sync(() => ruleRunner.recorder.failures.find(query)),
        change: refuse,
        purge: refuse,
        purgeHistory: refuse,
        operate: ({ _tag }) =>
          _tag === "set-aside" ?
            Effect.map(setAside, (found) => ({ _tag, rooms: found, next: null }) as never) :
            new RoomsError({
              reason: "unsupported",
              detail:
                "Without --storage, the servers of a committed game can only be backed up, and not with --stop. " +
                "Restore the backup into servers that have --storage."
            }),
        storage: null,
        erasure: { goneWithinMs: 0, outOfReach: [] }
      }
    }
  )
)
