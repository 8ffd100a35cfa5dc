/** Lists the cluster's rooms for a backend. Every room is stored before it is hosted, so the archive has them all. */
import { Effect } from "effect"
import { matches } from "../../core/storage/sleep/Listings.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { ListedRoom, Member } from "../../protocol/Registry.ts"
import type { PortQuery } from "../../services/clients/RoomPort.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { ArchiveError } from "../../services/storage/RoomArchive.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import { versionOf } from "../cluster/Ring.ts"
import * as RoomCalling from "../cluster/RoomCalling.ts"
import { type ArchiveRows, pageWithinMs } from "./ArchiveRows.ts"
import * as Confirming from "./Confirming.ts"
import type { RunnerContext } from "./RunnerContext.ts"
import type { Shards } from "./Shards.ts"

/** A room that cannot be written must not prevent a list. */
const storeWithinMs = 500

export const make = Effect.fnUntraced(function*({ nowMs, rules }: RunnerContext, shards: Shards, archive: ArchiveRows) {
  const [known, call, self] = yield* Effect.all([KnownRegistry, RoomCalling.make, NodeIdentity])

  const awakeHere = Effect.fnUntraced(function*(stores: boolean) {
    const behind = [...shards.rooms.values()].filter(({ needsWrite }) => stores && needsWrite)
    const writes = behind.map((room) => Effect.ignore(Confirming.stored(shards, room)))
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
    const [rooms, untilMs] = [[] as Array<ListedRoom>, nowMs() + pageWithinMs]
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
})
