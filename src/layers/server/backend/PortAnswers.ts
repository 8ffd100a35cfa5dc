/** A runner's answers to the calls of `RoomPortCalls.ts`. */
import { Effect } from "effect"
import { playStopped } from "../../../core/host/backend/PlayStop.ts"
import { originOf } from "../../../core/host/RulesId.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import { matches } from "../../../core/storage/sleep/Listings.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ReplayRequest } from "../../../protocol/MatchReplay.ts"
import type { ListedRoom, Member } from "../../../protocol/Registry.ts"
import type { PortCall, RoomAnswer, RoomAnswerOf } from "../../../protocol/RoomCalls.ts"
import type { PortQuery } from "../../../services/clients/RoomPort.ts"
import type { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ArchiveError } from "../../../services/storage/RoomArchive.ts"
import * as ReplayAnswers from "../../hosting/replays/ReplayAnswers.ts"
import { type ArchiveRows, pageWithinMs } from "../archive/ArchiveRows.ts"
import * as StorageAnswers from "../backup/StorageAnswers.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { groupOfRules, shardOf, versionOf } from "../placement/Ring.ts"
import { away } from "../placement/RoomEntity.ts"
import * as RoomCalling from "../rooms/RoomCalling.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import * as BackendChanges from "./BackendChanges.ts"
import * as Confirmations from "./Confirmations.ts"
import * as OperatorCommands from "./OperatorCommands.ts"
import * as RoomDeletion from "./RoomDeletion.ts"

/** A room that cannot be written must not prevent a list. */
const storeWithinMs = 500

/** Lists the cluster's rooms for a backend. Every room is stored before it is hosted, so the archive has them all. */
const makeRoomPages = Effect.fnUntraced(
  function*({ nowMs, rules }: RunnerContext, shards: Shards, archive: ArchiveRows) {
    const [known, call, self] = yield* Effect.all([KnownRegistry, RoomCalling.make, NodeIdentity])

    const awakeHere = Effect.fnUntraced(function*(stores: boolean) {
      const behind = [...shards.rooms.values()].filter(({ needsWrite }) => stores && needsWrite)
      const writes = behind.map((room) => Effect.ignore(Confirmations.stored(shards, room)))
      yield* Effect.timeoutOption(Effect.all(writes), storeWithinMs)
      return [...shards.rooms.keys()]
    })

    const awakeAt = Effect.fnUntraced(function*({ name, peerId }: Member, stores: boolean) {
      if (peerId === self.peerId) return yield* awakeHere(stores)
      const answer = yield* call(peerId, { _tag: "port", call: { _tag: "awake", stores } })
      if (answer._tag === "awake") return answer.rooms
      return yield* new ArchiveError({ reason: "away", detail: `The runner ${name} has not answered.` })
    })

    /** Reads the few rooms that are awake, instead of searching the archive for them. */
    const playing = Effect.fnUntraced(function*(query: PortQuery, awake: ReadonlySet<RoomId>) {
      const names = [...awake].filter((room) => room > (query.after ?? "")).sort()
      const rooms: Array<ListedRoom> = []
      const untilMs = nowMs() + pageWithinMs
      for (const room of names) {
        const listing = yield* archive.describe(room)
        if (listing !== null && matches(listing, { ...query, status: "asleep" })) rooms.push({ room, listing })
        if (room !== names.at(-1) && (rooms.length === query.limit || nowMs() > untilMs)) return { rooms, next: room }
      }
      return { rooms, next: null }
    })

    const list = Effect.fnUntraced(function*(query: PortQuery) {
      const { status, ...rest } = query
      const runners = known.now.members.filter(({ group }) => versionOf(group) >= rules.oldest)
      const names = yield* Effect.forEach(runners, (one) => awakeAt(one, query.after === null), {
        concurrency: "unbounded"
      })
      const awake = new Set(names.flat())
      const skips = (room: RoomId): boolean => status === (awake.has(room) ? "asleep" : "playing")
      const { next, rooms } = status === "playing" && query.account === undefined
        ? yield* playing(query, awake)
        : yield* archive.list({ ...rest, ...(status && { status: status === "playing" ? "asleep" : status }) }, skips)
      return { rooms: rooms.map((one) => ({ ...one, isAwake: awake.has(one.room) })), next }
    })

    return { awakeHere, list }
  }
)

type Answered = Effect.fn.Return<RoomAnswer, PlacementError | ArchiveError | RoomsError>

const failed = (reason: RoomAnswerOf<"failed">["reason"], detail: string): RoomAnswer => ({
  _tag: "failed",
  reason,
  detail
})

/** Whether the call deletes or restores something. The sequencer refuses every other change while play is stopped. */
const bypassesLog = (call: PortCall): boolean => {
  if (call._tag === "purge") return !call.isDryRun
  if (call._tag === "storage") return ["renew", "restore", "filled", "erase"].includes(call.request._tag)
  if (call._tag !== "operate") return false
  if (call.operation._tag !== "replays") return call.operation._tag === "restore"
  const { request } = call.operation
  return request._tag === "delete" || (request._tag === "erase" && !request.isDryRun)
}

export const make = Effect.fnUntraced(
  function*(
    context: RunnerContext,
    shards: Shards,
    storing: Storing,
    parts: BackendChanges.Parts & RoomDeletion.Parts
  ) {
    const { game, group, post, ruleRunner } = context
    const { archive, versions } = parts
    const change = BackendChanges.make(context, shards, storing, parts)
    const purge = yield* RoomDeletion.make(context, shards, storing, parts)
    const operate = OperatorCommands.make(context, shards, storing, parts)
    const pages = yield* makeRoomPages(context, shards, archive)

    const storage = yield* StorageAnswers.make(context, shards, versions)
    const answerAboutReplays = yield* ReplayAnswers.make

    const replays = (request: ReplayRequest): Effect.Effect<RoomAnswer> =>
      Effect.match(answerAboutReplays(request), {
        onSuccess: (outcome): RoomAnswer => ({ _tag: "operate", outcome }),
        onFailure: ({ detail }) => failed("unavailable", detail)
      })

    const read = Effect.fnUntraced(function*(room: RoomId): Answered {
      const hosted = shards.rooms.get(room)
      if (hosted !== undefined && hosted.state.sealed === undefined) {
        const { state } = hosted
        yield* Confirmations.shown(shards, hosted)
        yield* Confirmations.stillOwned(shards, storing, hosted)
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
      return failed(
        "unreadable",
        one.problem === null ? error.problem ?? error.detail : `The room cannot be loaded: ${one.problem}.`
      )
    })

    const answer = Effect.fnUntraced(function*(call: PortCall): Answered {
      if (call._tag === "awake") return { _tag: "awake", rooms: yield* pages.awakeHere(call.stores) }
      if (call._tag === "read") return yield* read(call.room)
      if (call._tag === "failures") return { _tag: "failures", found: ruleRunner.recorder.failures.find(call.query) }
      if (call._tag === "recent") {
        const hosted = shards.rooms.get(call.room)
        return { _tag: "recent", recording: hosted === undefined ? null : ruleRunner.recorder.recent(hosted.state) }
      }
      if (call._tag === "change") {
        return yield* change(call.room, call.change).pipe(
          Effect.map((found): RoomAnswer => ({ _tag: "change", answer: found })),
          Effect.catchTag("PlacementError", (error) => redirect(call.room, error))
        )
      }
      post.activity.stir()
      if (call._tag === "operate") {
        const { operation } = call
        if (operation._tag === "replays") return yield* replays(operation.request)
        if (operation._tag === "set-aside") return failed("unsupported", "A storage's snapshot has these matches.")
        const outcome = operation._tag === "stop" ? yield* storage.stop(operation) : yield* operate(operation)
        return { _tag: "operate", outcome }
      }
      if (call._tag === "storage") return { _tag: "storage", answer: yield* storage.answer(call.request) }
      if (call._tag === "list") return { _tag: "list", ...yield* pages.list(call.query) }
      if (call._tag === "mentions") return { _tag: "mentions", ...yield* archive.mentions(call.account, call.after) }
      return yield* purge(call)
    })

    const storageFailure = (): RoomAnswer | null =>
      storing.trouble() === null ? null : failed("unavailable", `The cluster storage is failing: ${storing.trouble()}.`)

    return (call: PortCall): Effect.Effect<RoomAnswer> =>
      Effect.suspend(() => {
        if (ruleRunner.stop.isOn && bypassesLog(call)) return Effect.succeed(failed("unavailable", playStopped))
        const writes = call._tag === "change" || call._tag === "purge"
        const failure = storing.problems().read !== null || (writes && !storing.mayAppend()) ? storageFailure() : null
        return failure !== null ?
          Effect.succeed(failure) :
          Effect.catchAll(answer(call), ({ detail, reason }) =>
            Effect.succeed(
              reason === "unreadable" || reason === "invalid" || reason === "conflict"
                ? failed(reason, detail)
                : storageFailure() ?? failed("unavailable", detail)
            ))
      })
  }
)
