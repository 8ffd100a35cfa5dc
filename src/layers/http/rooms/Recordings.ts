/** The calls for recordings. A suspended room holds its own, and the nodes keep the others in memory. */
import { Clock, Effect } from "effect"
import { fileOf, listOf, savedWith, suspensionOf, whyUnreadable } from "../../../core/host/recording/Finding.ts"
import { failuresMax } from "../../../core/host/recording/SavedFailures.ts"
import { bare } from "../../../core/host/recording/Stored.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { RecordingList } from "../../../services/clients/BackendCalls.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { audited } from "./Audit.ts"
import { type Backend, type Call, collect, stored } from "./Queries.ts"
import { type RequestOf, roomOf } from "./Requests.ts"

const concurrency = 4

/** A blocked room is listed as suspended too. It must not hide the failures of others, and `recording` reports it. */
const unlessBlocked = ({ port }: Backend, room: RoomId): Call<RoomState | undefined> =>
  port.read(room).pipe(
    Effect.catchIf(({ reason }) => reason === "unreadable", () => Effect.succeed(null)),
    Effect.map((found) => found?.state)
  )

export const recordings = (backend: Backend, { after, id }: RequestOf<"recordings">): Call<RecordingList> =>
  Effect.gen(function*() {
    const { port } = backend
    const only = id === undefined ? null : { room: yield* roomOf(id) }
    const start = after === undefined ? null : yield* roomOf(after, "after")
    const { next, rooms } = only !== null
      ? { rooms: [only], next: null }
      : yield* collect(port, { status: "suspended", after: start, limit: failuresMax })
    const suspensions = rooms.map(({ room }) => Effect.map(unlessBlocked(backend, room), suspensionOf))
    const suspended = (yield* Effect.all(suspensions, { concurrency })).flat()
    // The first page has all other errors.
    const kept = (yield* port.failures(only ?? {}))
      .filter(({ key }) => start === null || suspended.some((one) => one.key === key))
    return { recordings: listOf(suspended, kept), ...next !== null && { next } }
  })

const latest = Effect.fnUntraced(function*({ game, port }: Backend, room: RoomId) {
  const { isAwake, state, version } = yield* stored(port, room)
  const found = savedWith(state) ?? (isAwake && version === game.version ? yield* port.recent(room) : null)
  const atMs = Math.round(yield* Clock.currentTimeMillis)
  return found ?? { game: game.name, version, room, atMs, from: bare(state), events: [], failure: null }
})

const withKey = Effect.fnUntraced(function*({ port }: Backend, room: RoomId, key: string) {
  const found = yield* Effect.either(port.read(room))
  const saved = found._tag === "Right" ? savedWith(found.right?.state, key) : null
  if (saved !== null) return saved
  const [first] = [...yield* port.failures({ room, key })].sort((a, b) => a.atMs - b.atMs)
  if (first !== undefined) return first.recording
  const problem = whyUnreadable((yield* found)?.state)
  if (problem !== null) return problem
  const detail = `Room "${idOfRoom(room)}" has no recording with that key.`
  return yield* new RoomsError({ reason: "not-found", field: "key", detail })
})

export const recording = (backend: Backend, { id, key }: RequestOf<"recording">): Call<string> =>
  Effect.flatMap(roomOf(id), (room) =>
    Effect.gen(function*() {
      const found = fileOf(key === undefined ? yield* latest(backend, room) : yield* withKey(backend, room, key))
      return typeof found === "string" ? yield* new RoomsError({ reason: "unreadable", detail: found }) : found.file
    }).pipe(audited("recording", room)))
