/**
 * The server's side of `hostless backup`. Each call handles one page, so its memory is bounded. A storage is read from a
 * snapshot. Peers have only rooms, and are asked for one after another.
 */
import { Array as Arr, Effect } from "effect"
import { originOf } from "../../../core/host/RulesId.ts"
import { type Answers, type BackupPage, emptyPage, type RequestOf } from "../../../protocol/BackupCalls.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { OutcomeOf, Unreadable } from "../../../protocol/Operation.ts"
import type { Status } from "../../../protocol/Status.ts"
import type { PageRequest, SnapshotRef } from "../../../protocol/StorageCalls.ts"
import type { ByStore } from "../../../protocol/Stores.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { AskStorage, FoundRoom } from "../../../services/clients/RoomPort.ts"
import { audited } from "./Audit.ts"
import { EncodedAnswer } from "./BackendRoutes.ts"
import type { Backend, Call } from "./Queries.ts"
import * as RoomFile from "./RoomFile.ts"

export const roomsPerPage = 256
/** A peer's page ends early at this size. */
const pageBytes = 2 * 2 ** 20
const readsAtOnce = 8

/** Returns the reason if the room exists, but cannot be read. */
export const read = ({ port }: Backend, room: RoomId): Call<FoundRoom | string | null> =>
  Effect.catchIf(port.read(room), ({ reason }) => reason === "unreadable", ({ detail }) => Effect.succeed(detail))

const listedRooms = Effect.fnUntraced(function*(backend: Backend, after: RoomId | null) {
  const listed = yield* backend.port.list({ after, limit: roomsPerPage })
  const lines: Array<string> = []
  const unreadable: Array<Unreadable> = []
  let bytes = 0
  for (const names of Arr.chunksOf(listed.rooms.map(({ room }) => room), readsAtOnce)) {
    const found = yield* Effect.forEach(names, (room) => read(backend, room), { concurrency: "unbounded" })
    for (const [at, one] of found.entries()) {
      if (typeof one === "string") unreadable.push({ id: idOfRoom(names[at]!), detail: one })
      else if (one !== null) {
        const line = RoomFile.lineOf(backend.game, one)
        lines.push(line)
        bytes += line.length
      }
    }
    if (bytes >= pageBytes) return { ...emptyPage, lines, unreadable, next: names.at(-1)! }
  }
  return { ...emptyPage, lines, unreadable, next: listed.next }
})

const setAsideRooms = Effect.fnUntraced(function*({ game, port }: Backend, after: string | null) {
  const { leftOut = {}, next, rooms } = yield* port.operate({ _tag: "set-aside", after })
  const lines = rooms.flatMap((state) =>
    "detail" in state ? [] : RoomFile.lineOf(game, { state, version: originOf(state)!.version, isAwake: false })
  )
  return { lines, setAside: lines.length, unreadable: rooms.filter((one) => "detail" in one), leftOut, next }
})

/** The peers of a committed game discard no history. */
const discardedRooms = ({ port }: Backend, after: RoomId | null): Call<BackupPage> =>
  port.operate({ _tag: "discarded", after }).pipe(
    Effect.catchIf(
      ({ reason }) => reason === "unsupported",
      () => Effect.succeed<OutcomeOf<"discarded">>({ _tag: "discarded", histories: [], next: null })
    ),
    Effect.map(({ histories, next }) => ({ ...emptyPage, leftOut: { discarded: histories.length }, next }))
  )

const roomScans: ReadonlyArray<(backend: Backend, after: RoomId | null) => Call<BackupPage>> = [
  listedRooms,
  setAsideRooms,
  discardedRooms
]

/** A cursor is the index of a scan, followed by a space and a position in it unless the scan has yet to begin. */
const roomsOfPeers = Effect.fnUntraced(function*(backend: Backend, { after, purpose }: PageRequest) {
  const at = Number(after?.[0] ?? 0)
  const position = after !== null && after.length > 1 ? after.slice(2) as RoomId : null
  const found = yield* (roomScans[at] ?? listedRooms)(backend, position)
  const isLast = purpose === "rehearsal" || at + 1 >= roomScans.length
  return { ...found, next: found.next !== null ? `${at} ${found.next}` : isLast ? null : `${at + 1}` }
})

/** Only the peers of a dev server have players, and their replays last no longer than it. */
const ofPeers: ByStore<(backend: Backend, request: PageRequest) => Call<BackupPage>> = {
  players: ({ players }, request) => players?.backUp(request) ?? Effect.succeed(emptyPage),
  replays: () => Effect.succeed(emptyPage),
  rooms: roomsOfPeers
}

/** The page is not parsed, because its lines would only add to the garbage that pauses the rooms' thread. */
const ofStorage = Effect.fnUntraced(function*(storage: AskStorage, snapshot: SnapshotRef, request: PageRequest) {
  const pieces: Array<Uint8Array> = []
  for (let offset = 0, end = 1; offset < end;) {
    const { piece } = yield* storage({ _tag: "page", snapshot, page: request, offset })
    if (typeof piece === "string") return { page: piece }
    pieces.push(piece.bytes)
    offset += piece.bytes.length
    end = piece.ofBytes
  }
  return new EncodedAnswer([Buffer.from("{\"page\":"), ...pieces, Buffer.from("}")])
})

/** Peers that elect a host without a Raft group share no state but their rooms. Each has its random id as long as its copy of them. */
const originsOf = ({ election, peerId, peers }: Status): ReadonlyArray<string> =>
  election.group === null
    ? [peerId, ...peers.filter(({ state }) => state === "up").map((peer) => peer.peerId)]
    : [election.group]

export const begin = ({ game, port }: Backend, status: Effect.Effect<Status>): Call<Answers["backup-begin"]> =>
  Effect.gen(function*() {
    const own = { game: game.name, version: game.version }
    if (port.storage === null) {
      // A peer without a host has not joined its cluster yet.
      yield* port.list({ after: null, limit: 1 })
      return { ...own, origins: originsOf(yield* status), signIns: [], backups: [], isStopped: false, snapshot: null }
    }
    yield* port.storage({ _tag: "flush" })
    const { backups, isStopped, signIns, snapshot, storage } = yield* port.storage({ _tag: "open" })
    return { ...own, origins: [storage], signIns, backups, isStopped, snapshot }
  }).pipe(audited("backup", null))

export const page = (
  backend: Backend,
  { snapshot, ...request }: RequestOf<"backup">
): Call<Answers["backup"] | EncodedAnswer> => {
  const { storage } = backend.port
  if (storage !== null && snapshot !== null) return ofStorage(storage, snapshot, request)
  return storage === null && snapshot === null
    ? Effect.map(ofPeers[request.store](backend, request), (found) => ({ page: found }))
    : Effect.succeed({ page: "Another kind of server now answers at this address." })
}

export const end = ({ port: { storage } }: Backend, { snapshot }: RequestOf<"backup-end">): Call<object> =>
  storage === null || snapshot === null ? Effect.succeed({}) : storage({ _tag: "close", snapshot })
