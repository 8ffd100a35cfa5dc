/**
 * The calls that change one room. They check that the values can be sent. The host checks them against the game's schemas,
 * because during a deploy its rules may differ from this node's.
 */
import { Effect } from "effect"
import { check } from "../../../core/data/ClientValues.ts"
import { findNotPlain } from "../../../core/data/Plain.ts"
import { asStored } from "../../../core/data/StoredForm.ts"
import { originOf } from "../../../core/host/RulesId.ts"
import { againstLimit, sizeOf, snapshotBytesMax } from "../../../games/StateProblems.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ReplayAnswer, ReplayRequest } from "../../../protocol/MatchReplay.ts"
import type { RoomChange } from "../../../protocol/RoomChange.ts"
import { roomIdOf } from "../../../protocol/RoomName.ts"
import { idOfRoom, isBackendRoom } from "../../../protocol/Unlisted.ts"
import type { RoomChanged, RoomDeleted } from "../../../services/clients/BackendCalls.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { audited, type Notes } from "./Audit.ts"
import { type Backend, type Call, seatedAs } from "./Queries.ts"
import { invalid, type RequestOf, roomOf } from "./Requests.ts"
import * as RoomFile from "./RoomFile.ts"

const submit = ({ port }: Backend, room: RoomId, change: RoomChange, notes?: Notes): Call<RoomChanged> =>
  port.change(room, change).pipe(
    Effect.flatMap((answer) => {
      const id = idOfRoom(room)
      if (answer._tag === "applied") return Effect.succeed({ id, isRepeat: answer.isRepeat })
      const { detail, field, reason } = answer
      return new RoomsError({
        reason: reason === "busy" ? "unavailable" : reason,
        detail: detail.replaceAll(room, () => id),
        ...(field !== undefined && { field: field.replace(/^snapshot.*/, "file") })
      })
    }),
    audited(change._tag === "command" ? "send" : change._tag, room, notes)
  )

const sendable = (kind: Parameters<typeof check>[0], field: string, value: unknown): Call<unknown> => {
  const checked = check(kind, value, undefined)
  return typeof checked === "string" ? invalid(field, checked) : Effect.succeed(checked.value)
}

const newRoomOf = (id: string): Call<RoomId> => {
  const room = roomIdOf(id)
  return room !== null && isBackendRoom(room)
    ? Effect.succeed(room)
    : invalid("id", "Expected a UUID, such as the result of crypto.randomUUID()")
}

export const create = (
  backend: Backend,
  { id, open, options, seats, start, watchable }: RequestOf<"create">
): Call<RoomChanged> =>
  Effect.gen(function*() {
    const room = yield* newRoomOf(id ?? backend.randomUuid())
    const reserved = []
    for (const [at, { account, data, name }] of seats.entries()) {
      const record = yield* backend.players?.recordOf(account) ?? Effect.succeed(null)
      reserved.push({
        account,
        ...(record !== null && { record }),
        ...(name !== undefined && { name }),
        ...(data !== undefined && { data: yield* sendable("account's data", `seats.${at}.data`, data) })
      })
    }
    return yield* submit(
      backend,
      room,
      {
        _tag: "create",
        seats: reserved,
        ...(options !== undefined && { options: { ...options } }),
        ...(open === true && { isOpen: true }),
        ...(watchable === true && { isWatchable: true as const }),
        ...(start !== undefined && { start })
      },
      { seats: seats.length }
    )
  })

export const send = (backend: Backend, { command: given, id, key }: RequestOf<"send">): Call<RoomChanged> =>
  Effect.flatMap(
    Effect.all([roomOf(id), sendable("command", "command", given)]),
    ([room, command]) => submit(backend, room, { _tag: "command", key, command }, { key })
  )

export const remove = (backend: Backend, { id, player }: RequestOf<"remove">): Call<RoomChanged> =>
  Effect.gen(function*() {
    const room = yield* roomOf(id)
    const removals = yield* Effect.forEach(
      yield* seatedAs(backend, room, player),
      (seated) => submit(backend, room, { _tag: "remove", player: seated }, { player })
    )
    return removals[0]
  })

/** Removes an account from a room that stays. */
export const eraseIn = (backend: Backend, room: RoomId, account: string): Call<RoomChanged> =>
  submit(backend, room, { _tag: "erase", account }, { account })

export const end = (backend: Backend, { id, key, scores, voided, winner }: RequestOf<"end">): Call<RoomChanged> =>
  Effect.gen(function*() {
    const room = yield* roomOf(id)
    const seatedScores = yield* Effect.forEach(
      scores ?? [],
      (one) => Effect.map(seatedAs(backend, room, one.player), ([player]) => ({ ...one, player }))
    )
    return yield* submit(
      backend,
      room,
      {
        _tag: "end",
        key: key ?? backend.randomUuid(),
        ...(winner !== undefined && { winner: (yield* seatedAs(backend, room, winner))[0] }),
        ...(scores !== undefined && { scores: seatedScores }),
        ...(voided === true && { voided })
      },
      { winner }
    )
  })

const sendableState = (given: unknown): Call<unknown> => {
  const state = asStored(given)
  const found = findNotPlain(state)
  if (found !== null) return invalid(["state", ...found.path].join("."), `is ${found.what}, which is not plain data`)
  const bytes = sizeOf(state)
  return bytes > snapshotBytesMax
    ? invalid("state", `has ${againstLimit(bytes)}`)
    : Effect.succeed(structuredClone(state))
}

export const resume = (backend: Backend, { id, key, state }: RequestOf<"resume">): Call<RoomChanged> =>
  Effect.gen(function*() {
    return yield* submit(
      backend,
      yield* roomOf(id),
      {
        _tag: "resume",
        key: key ?? backend.randomUuid(),
        ...(state !== undefined && { state: yield* sendableState(state) })
      },
      { repaired: state !== undefined }
    )
  })

export const importRoom = (backend: Backend, { file, id }: RequestOf<"import">): Call<RoomChanged> =>
  Effect.gen(function*() {
    const snapshot = yield* RoomFile.read(backend.game, file)
    const room = id === undefined || id === snapshot.room ? yield* roomOf(snapshot.room, "file") : yield* newRoomOf(id)
    return yield* submit(backend, room, { _tag: "import", snapshot })
  })

/** Opens a discarded history as a new room. */
export const recover = (backend: Backend, key: string, id: string): Call<RoomChanged> =>
  Effect.gen(function*() {
    const { game, port } = backend
    const room = yield* newRoomOf(id)
    const { state } = yield* port.operate({ _tag: "history", key })
    if (state === null) {
      return yield* new RoomsError({ reason: "not-found", field: "key", detail: "No discarded history has that key." })
    }
    const snapshot = RoomFile.inVersionOf(game, originOf(state)!.version, state)
    if (typeof snapshot === "string") return yield* new RoomsError({ reason: "unreadable", detail: snapshot })
    return yield* submit(backend, room, { _tag: "import", snapshot })
  })

export const purge = ({ port }: Backend, room: RoomId): Call<RoomDeleted> =>
  Effect.zipWith(
    port.purge(room),
    port.failures({ room, deletes: true }),
    ({ existed }, failures) => ({ id: idOfRoom(room), existed: existed || failures.length > 0 })
  ).pipe(audited("delete", room))

/** Returns the rooms whose replays it has found. */
export const deleteReplays = (
  { port }: Backend,
  request: Extract<ReplayRequest, { readonly _tag: "delete" | "erase" }>
): Call<ReadonlyArray<RoomId>> =>
  Effect.map(
    port.operate({ _tag: "replays", request }),
    ({ answer }) => (answer as Extract<ReplayAnswer, { readonly _tag: "deleted" }>).rooms
  )

export const deleteRoom = (backend: Backend, { id }: RequestOf<"delete">): Call<RoomDeleted> =>
  Effect.flatMap(roomOf(id), (room) =>
    Effect.zipWith(
      purge(backend, room),
      deleteReplays(backend, { _tag: "delete", room }),
      (deleted, replays) => ({ ...deleted, existed: deleted.existed || replays.length > 0 })
    ))
