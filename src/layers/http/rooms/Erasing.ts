/** Erases an account and its former guests: finds the rooms in which they have had a seat, and deletes them or has them forget. */
import { Clock, Effect, identity } from "effect"
import { listingOf } from "../../../core/host/sequencer/Sleep.ts"
import { isShared } from "../../../core/room/BackendRecord.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import { isWaitingRoom } from "../../../core/room/queue/Lineups.ts"
import { accountsMax } from "../../../protocol/BackendRecord.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { accountsOf, statusOf } from "../../../protocol/Listing.ts"
import { type ByStore, storeNames } from "../../../protocol/Stores.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { Erasure } from "../../../services/clients/BackendCalls.ts"
import type { PlayersService } from "../../../services/clients/Players.ts"
import type { PortEntry } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { audited } from "./Audit.ts"
import { deleteReplays, eraseIn, purge } from "./Changes.ts"
import { type Backend, type Call, collect, stored } from "./Queries.ts"
import type { RequestOf } from "./Requests.ts"
import { inVersionOf } from "./RoomFile.ts"

type Candidate = Omit<Erasure["rooms"][number], "id"> & { readonly room: RoomId }

const concurrency = 8
const namedMax = 10

const alwaysOutOfReach: ReadonlyArray<string> = [
  "Backups, and the files of rooms, replays and recordings that you have saved.",
  "Whatever your hooks have stored, and whatever players' devices hold.",
  "Logs that were collected from standard error, and log files of hostless 0.5.0 or earlier.",
  "Whatever the messages of your own errors have quoted in a log.",
  "Rooms in which the account never had a seat, even if your rules or commands have put its id there.",
  `Rooms that the account left under hostless 0.4.0 or earlier, or that over ${accountsMax} accounts have left.`
]

const inKeptRooms = "In the rooms that were kept: whatever onErase has left, effects until they have been handled, " +
  "and recent log entries in a server's memory."

const unreadable = ({ isAwake, listing, room }: PortEntry): Candidate => (
  { room, status: statusOf(listing, isAwake), needsForce: ["unreadable"] }
)

/** A listing may lag, so the room's present state decides. Null if the name belongs to another match by now. */
const examine = (backend: Backend, account: string, { room, ...listed }: PortEntry): Call<Candidate | null> =>
  Effect.matchEffect(stored(backend.port, room), {
    onSuccess: ({ isAwake, state: saved, version }): Call<Candidate | null> => {
      const { game } = backend
      // A room that this version keeps closed is judged as it is.
      const state = version > game.version ? saved : inVersionOf(game, version, saved)
      if (typeof state === "string") return Effect.succeed(unreadable({ room, ...listed }))
      const listing = listingOf(game, state)
      if (!accountsOf(listing).includes(account)) return Effect.succeed(null)
      const status = statusOf(listing, isAwake)
      // A party's room is left behind when the queue moves its players to their match.
      const isLeftBehind = isWaitingRoom(game, state) && state.match?.round === 0 &&
        state.seats.every(({ awaySince }) => awaySince !== null)
      const hasOthers = !isLeftBehind && isShared(state, account)
      const mayRunRules = version <= game.version && phaseOf(state).isOpen &&
        (state.suspended ?? state.stranded) === undefined
      const isKept = hasOthers && mayRunRules && game.has.onErase
      const needsForce = [
        ...status !== "over" && hasOthers && !isKept ? ["other-players" as const] : [],
        ...pendingIn(state).length > 0 ? ["waiting-effects" as const] : []
      ]
      return Effect.succeed({ room, status, needsForce, ...isKept && { isKept } })
    },
    onFailure: (error): Call<Candidate> =>
      error.reason === "not-found"
        ? Effect.succeed({ room, status: "ended", needsForce: [] })
        : error.reason === "unreadable"
        ? Effect.succeed(unreadable({ room, ...listed }))
        : error
  })

const refusalOf = (blocked: ReadonlyArray<Candidate>): RoomsError => {
  const named = blocked.slice(0, namedMax).map(({ needsForce, room }) => `${idOfRoom(room)} (${needsForce.join(", ")})`)
  const more = blocked.length > namedMax ? ` and ${blocked.length - namedMax} more, which a dry run lists` : ""
  const detail = `Nothing was erased, because these rooms need force: ${named.join(", ")}${more}.`
  return new RoomsError({ reason: "conflict", field: "force", detail })
}

const forget = (backend: Backend, account: string, room: RoomId): Call<unknown> =>
  Effect.catchAll(eraseIn(backend, room, account), ({ detail, reason }): Call<void> =>
    // A room that has ended meanwhile is history, which goes next.
    reason === "not-found"
      ? Effect.void
      : new RoomsError({ reason, detail: `Room "${idOfRoom(room)}" still has the account. ${detail}` }))

const roomsOf = Effect.fnUntraced(function*(backend: Backend, account: string) {
  const listed = yield* collect(backend.port, { pastAccount: account, after: null, limit: Infinity })
  const examined = yield* Effect.forEach(listed.rooms, (entry) => examine(backend, account, entry), { concurrency })
  return examined.flatMap((found) => found === null ? [] : { account, found })
})

/** A gateway with accounts has the players itself. Otherwise a runner reaches them, even without a server file. */
const playersOf = ({ players, port: { storage } }: Backend): Pick<PlayersService, "erase" | "guestsOf"> | null =>
  players ?? (storage && {
    guestsOf: (account) => Effect.map(storage({ _tag: "guests", account }), ({ accounts }) => accounts),
    erase: (account) => Effect.asVoid(storage({ _tag: "erase", account }))
  })

/** Deletes what a store has of the account once its live rooms are dealt with, and returns the rooms that this was about. */
const erasures: ByStore<(backend: Backend, account: string, isDryRun: boolean) => Call<ReadonlyArray<RoomId>>> = {
  players: (backend, account, isDryRun) =>
    Effect.as(isDryRun ? Effect.void : playersOf(backend)?.erase(account) ?? Effect.void, []),
  replays: (backend, account, isDryRun) => deleteReplays(backend, { _tag: "erase", account, isDryRun }),
  rooms: Effect.fnUntraced(function*({ port }, account, isDryRun) {
    const histories = yield* port.purgeHistory(account, isDryRun)
    const failures = yield* port.failures({ account, deletes: !isDryRun })
    return [...histories, ...failures.map(({ room }) => room)]
  })
}

/** A running backup keeps the deleted bytes until it ends. */
const goneAtMs = Effect.fnUntraced(function*({ port: { erasure, storage } }: Backend) {
  const heldForMs = storage === null ? 0 : (yield* storage({ _tag: "held" })).forMs
  return Math.ceil((yield* Clock.currentTimeMillis) + heldForMs + erasure.goneWithinMs)
})

export const erase = (
  backend: Backend,
  { account, dryRun = false, force = false }: RequestOf<"erase">
): Call<Erasure> =>
  Effect.gen(function*() {
    const { port } = backend
    const ids = [account, ...yield* playersOf(backend)?.guestsOf(account) ?? Effect.succeed([])]
    const isPlayer = port.storage !== null && (yield* port.storage({ _tag: "guests", account })).isPlayer
    const seats = (yield* Effect.forEach(ids, (id) => roomsOf(backend, id))).flat()
    const found = [...new Map(seats.map((one) => [one.found.room, one.found])).values()]
    const kept = seats.filter((one) => one.found.isKept)
    if (!dryRun) {
      const blocked = found.filter(({ needsForce }) => needsForce.length > 0)
      if (blocked.length > 0 && !force) return yield* refusalOf(blocked)
      yield* Effect.forEach(kept, (one) => forget(backend, one.account, one.found.room), { concurrency, discard: true })
      const deleted = found.filter(({ isKept }) => !isKept)
      yield* Effect.forEach(deleted, ({ room }) => purge(backend, room), { concurrency, discard: true })
    }
    const past = new Set<RoomId>()
    // The players come last, so that a call that has failed still finds the guests when it is repeated.
    for (const store of storeNames.toReversed()) {
      for (const id of ids) for (const room of yield* erasures[store](backend, id, dryRun)) past.add(room)
    }
    for (const { room } of found) past.delete(room)
    const ended = Array.from(past, (room): Candidate => ({ room, status: "ended", needsForce: [] }))
    return {
      rooms: [...found, ...ended].map(({ room, ...rest }) => ({ id: idOfRoom(room), ...rest })),
      ...isPlayer && { isPlayer },
      goneAtMs: dryRun ? null : yield* goneAtMs(backend),
      outOfReach: [...port.erasure.outOfReach, ...alwaysOutOfReach, ...kept.length > 0 ? [inKeptRooms] : []]
    }
  }).pipe(dryRun ? identity : audited("erase", null, { account, force }))
