/** The calls that change nothing. Their results are copies, so a caller in the process cannot change a room through them. */
import { Array as Arr, Effect, Struct } from "effect"
import { describe } from "../../../core/data/text/Thrown.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { listingOf } from "../../../core/host/sequencer/Sleep.ts"
import { ownState } from "../../../core/room/context/OwnState.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import { endIn } from "../../../core/room/results/MatchEnds.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import * as Secrets from "../../../core/room/Secrets.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { statusOf } from "../../../protocol/Listing.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { Player, PlayerView, RoomDetails, RoomInfo, RoomPage } from "../../../services/clients/BackendCalls.ts"
import type { PlayersService } from "../../../services/clients/Players.ts"
import type { FoundRoom, PortEntry, PortPage, PortQuery, RoomPortService } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { audited } from "./Audit.ts"
import { type RequestOf, roomOf } from "./Requests.ts"
import * as RoomFile from "./RoomFile.ts"

/** What every call works with. */
export interface Backend {
  readonly game: AnyGame
  readonly port: RoomPortService
  readonly players: PlayersService | null
  readonly randomUuid: () => string
}

export type Call<A> = Effect.Effect<A, RoomsError>

const perQueryMax = 1_000

/** Collects the port's pages, which may be short, until there are `limit` rooms. */
export const collect = Effect.fnUntraced(
  function*(port: RoomPortService, query: PortQuery): Effect.fn.Return<PortPage, RoomsError> {
    const rooms: Array<PortEntry> = []
    let after = query.after
    do {
      const page = yield* port.list({ ...query, after, limit: Math.min(perQueryMax, query.limit - rooms.length) })
      rooms.push(...page.rooms)
      after = page.next
    } while (after !== null && rooms.length < query.limit)
    return { rooms, next: after }
  }
)

const infoOf = ({ isAwake, listing, room }: PortEntry): RoomInfo => ({
  id: idOfRoom(room),
  room,
  status: statusOf(listing, isAwake),
  stage: listing.stage,
  deadlineAtMs: listing.deadlineAtMs,
  players: listing.players.map(({ id, ...player }) => ({ ...player, account: id }))
})

/** This id, followed by the others that the same person has. */
export const idsOf = ({ players }: Backend, account: string): Call<ReadonlyArray<string>> =>
  players?.idsOf(account) ?? Effect.succeed([account])

/** The ids under which the player has seats in the room, or else the player as given. */
export const seatedAs = <Ref extends string | number | null>(
  backend: Backend,
  room: RoomId,
  player: Ref
): Call<Arr.NonEmptyReadonlyArray<Ref | string>> =>
  Effect.gen(function*() {
    const ids = typeof player === "string" ? yield* idsOf(backend, player) : []
    const seats = ids.length > 1 ? (yield* backend.port.read(room))?.state.seats ?? [] : []
    const seated = ids.filter((id) => seats.some(({ account }) => account?.id === id))
    return Arr.isNonEmptyArray(seated) ? seated : [player] as const
  })

/** The first rooms of several lists, each of which is complete up to its `next`. */
const union = (pages: ReadonlyArray<PortPage>, limit: number): PortPage => {
  const [end = null] = pages.flatMap(({ next }) => next ?? []).sort()
  const all = new Map(pages.flatMap(({ rooms }) => rooms).map((one) => [one.room, one]))
  const names = [...all.keys()].filter((room) => end === null || room <= end).sort()
  return {
    rooms: names.slice(0, limit).map((room) => all.get(room)!),
    next: names.length > limit ? names[limit - 1]! : end
  }
}

export const list = (backend: Backend, { account, after, limit = 100, status }: RequestOf<"list">): Call<RoomPage> =>
  Effect.gen(function*() {
    const query = {
      after: after === undefined ? null : yield* roomOf(after, "after"),
      limit,
      ...(status !== undefined && { status })
    }
    const queries = account === undefined
      ? [query]
      : (yield* idsOf(backend, account)).map((id) => ({ ...query, account: id }))
    const pages = yield* Effect.forEach(queries, (one) => collect(backend.port, one))
    const { next, rooms } = pages.length === 1 ? pages[0]! : union(pages, limit)
    return structuredClone({ rooms: rooms.map(infoOf), next })
  })

export const stored = (port: RoomPortService, room: RoomId): Call<FoundRoom> =>
  Effect.filterOrFail(
    port.read(room),
    (found) => found !== null,
    () => new RoomsError({ reason: "not-found", field: "id", detail: `There is no room "${idOfRoom(room)}".` })
  )

/** The room as this server's rules would wake it. */
export const current = ({ game, port }: Backend, room: RoomId): Call<PortEntry & { readonly state: RoomState }> =>
  Effect.flatMap(stored(port, room), ({ isAwake, state: saved, version }) => {
    const state = RoomFile.inVersionOf(game, version, saved)
    return typeof state === "string"
      ? new RoomsError({ reason: version > game.version ? "unavailable" : "unreadable", detail: state })
      : Effect.succeed({ room, state, isAwake, listing: listingOf(game, state) })
  })

const viewOf = (game: AnyGame, state: RoomState, player: Player): Call<PlayerView> => {
  const id = idOfRoom(state.room)
  const seat = state.seats.find((one) => one.seat === player || one.account?.id === player)?.seat
  if (seat === undefined) {
    return new RoomsError({ reason: "not-found", field: "player", detail: `That player has no seat in room "${id}".` })
  }
  const views = attempt(() =>
    structuredClone({ view: Secrets.sharedView(game, state.game), privateView: Secrets.privateView(game, state, seat) })
  )
  return views instanceof Failed
    ? new RoomsError({ reason: "failed", detail: `The game's view has failed: ${describe(views.thrown, 0)}` })
    : Effect.succeed({ id, seq: state.seq, seat, ...views })
}

const endOf = (game: AnyGame, state: RoomState): Pick<RoomDetails, "data" | "result" | "winner" | "winners"> => {
  const end = attempt(() => endIn(game.outcome, state))
  if (end === null || end instanceof Failed) return { winner: null, result: null }
  const { data, winner, winners } = end
  return { winner, winners, ...data !== undefined && { data }, result: state.result ?? end }
}

export const read = (backend: Backend, { id, player }: RequestOf<"read">): Call<RoomDetails | PlayerView> =>
  Effect.gen(function*() {
    const { state, ...entry } = yield* current(backend, yield* roomOf(id))
    if (player !== undefined) {
      const [seated] = yield* seatedAs(backend, entry.room, player)
      return yield* viewOf(backend.game, state, seated)
    }
    return structuredClone({
      ...infoOf(entry),
      seq: state.seq,
      options: state.options,
      state: ownState(state.game),
      ...endOf(backend.game, state),
      effects: pendingIn(state).map(({ _tag, round: _round, seq: _seq, ...pending }) => pending),
      suspended: state.suspended === undefined ? null : Struct.pick(state.suspended, "rule", "atMs")
    })
  })

/** The state is not migrated, so that a room whose migration fails can be examined elsewhere. */
export const exportRoom = ({ game, port }: Backend, { id }: RequestOf<"export">): Call<string> =>
  Effect.flatMap(
    roomOf(id),
    (room) => stored(port, room).pipe(Effect.map((found) => RoomFile.write(game, found)), audited("export", room))
  )
