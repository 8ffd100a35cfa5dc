/** A runner's answers to the calls of `cluster/RoomPortCalls`. */
import { Effect } from "effect"
import { originOf } from "../../core/host/RulesId.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { PortCall, RoomAnswer, RoomAnswerOf } from "../../protocol/RoomCalls.ts"
import type { PlacementError } from "../../services/cluster/RoomPlacement.ts"
import type { ArchiveError } from "../../services/storage/RoomArchive.ts"
import { groupOfRules, shardOf } from "../cluster/Ring.ts"
import { away } from "../cluster/RoomEntity.ts"
import * as Changing from "./Changing.ts"
import * as Confirming from "./Confirming.ts"
import * as Operating from "./Operating.ts"
import * as Purging from "./Purging.ts"
import * as RoomPages from "./RoomPages.ts"
import type { RunnerContext } from "./RunnerContext.ts"
import type { Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

type Answered = Effect.fn.Return<RoomAnswer, PlacementError | ArchiveError>

const noSearch = `This cluster storage has no "rooms.search" and "rooms.purge", which listing and deleting rooms need.`

const failed = (reason: RoomAnswerOf<"failed">["reason"], detail: string): RoomAnswer => ({
  _tag: "failed",
  reason,
  detail
})

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing, parts: Changing.Parts & Purging.Parts) {
    const [{ game, group, post, supervisor }, { archive, versions }] = [context, parts]
    const change = Changing.make(context, shards, storing, parts)
    const purge = yield* Purging.make(context, shards, storing, parts)
    const operate = yield* Operating.make(context, shards, storing, parts)
    const pages = yield* RoomPages.make(context, shards, archive)

    const read = Effect.fnUntraced(function*(room: RoomId): Answered {
      const hosted = shards.rooms.get(room)
      if (hosted !== undefined && hosted.state.sealed === undefined) {
        const { state } = hosted
        yield* Confirming.shown(shards, hosted)
        yield* Confirming.stillOwned(shards, storing, hosted)
        return { _tag: "read", found: state.ended ? null : { state, version: game.version, isAwake: true } }
      }
      if (!shards.owned.has(shardOf(group, room)) || shards.unstored.has(room)) return yield* away
      const state = yield* archive.read(room)
      if (state === null) return { _tag: "read", found: null }
      const home = phaseOf(state).isOwned ? groupOfRules(state.rules!) : group
      return home !== group && versions.ownerOf(home, room) !== undefined
        ? { _tag: "elsewhere", group: home }
        : { _tag: "read", found: { state, version: originOf(state)!.version, isAwake: false } }
    })

    /** For a room that this version cannot host: the group that can, or the reason. */
    const redirect = Effect.fnUntraced(function*(room: RoomId, error: PlacementError): Answered {
      if (error.reason === "away" || error.reason === "too-many-rooms") return yield* error
      const one = yield* archive.find(room)
      if (one?.lacksMigration) return failed("unreadable", one.problem!)
      const to = one !== undefined && versions.holderOf(one) !== undefined ? one.group : versions.successor()
      if (to !== undefined) return { _tag: "elsewhere", group: to }
      if (one === undefined || one.state?.sealed !== undefined) return yield* error
      return failed("unreadable", one.problem === null ? error.detail : `The room cannot be loaded: ${one.problem}.`)
    })

    const answer = Effect.fnUntraced(function*(call: PortCall): Answered {
      if (call._tag === "awake") return { _tag: "awake", rooms: yield* pages.awakeHere(call.stores) }
      if (call._tag === "read") return yield* read(call.room)
      if (call._tag === "failures") return { _tag: "failures", found: supervisor.recorder.failures.find(call.query) }
      if (call._tag === "recent") {
        const hosted = shards.rooms.get(call.room)
        return { _tag: "recent", recording: hosted === undefined ? null : supervisor.recorder.recent(hosted.state) }
      }
      if (call._tag === "change") {
        return yield* change(call.room, call.change).pipe(
          Effect.map((found): RoomAnswer => ({ _tag: "change", answer: found })),
          Effect.catchTag("PlacementError", (error) => redirect(call.room, error))
        )
      }
      if (!archive.isSupported) return failed("unsupported", noSearch)
      post.activity.stir()
      if (call._tag === "operate") return { _tag: "operate", outcome: yield* operate(call.operation) }
      if (call._tag === "list") return { _tag: "list", ...yield* pages.list(call.query) }
      if (call._tag === "mentions") return { _tag: "mentions", ...yield* archive.mentions(call.account, call.after) }
      return yield* purge(call)
    })

    const storageFailure = (): RoomAnswer | null =>
      storing.trouble() === null ? null : failed("unavailable", `The cluster storage is failing: ${storing.trouble()}.`)

    return (call: PortCall): Effect.Effect<RoomAnswer> =>
      Effect.suspend(() => {
        const writes = call._tag === "change" || call._tag === "purge"
        const failure = storing.problems().read !== null || (writes && !storing.mayAppend()) ? storageFailure() : null
        return failure !== null ?
          Effect.succeed(failure) :
          Effect.catchAll(answer(call), ({ detail, reason }) =>
            Effect.succeed(
              reason === "unreadable" ? failed(reason, detail) : storageFailure() ?? failed("unavailable", detail)
            ))
      })
  }
)
