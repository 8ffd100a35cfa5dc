/** Quotas on the seats taken and the rooms opened through this node. Returning to one's own seat is never refused. */
import { Deferred, Effect, Exit, type Scope } from "effect"
import { suspendedMax } from "../../../core/host/sequencer/Lifecycle.ts"
import type { Holder } from "../../../core/network/admission/Allowances.ts"
import { kindOf, RoomCharges } from "../../../core/network/admission/RoomCharges.ts"
import { SeatCharges } from "../../../core/network/admission/SeatCharges.ts"
import { mainRoom, type RoomId, type SeatToken } from "../../../protocol/Ids.ts"
import type { RoomSummary } from "../../../protocol/Session.ts"
import { Capacity } from "../../../services/clients/Capacity.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { Sleeping } from "../../../services/storage/Sleeping.ts"
import * as ClientAllowances from "./ClientAllowances.ts"

/** The limit on seats for all remote addresses together, as a multiple of the node's client capacity. */
const seatsPerClient = 16
const loadsWithinMs = 5_000

/** `keptMs` is how long the host reserves the seat of a disconnected player. */
export const make = Effect.fnUntraced(function*(keptMs: number, now: () => number) {
  const [capacity, sleeping, gameClient, { lifetime }] = yield* Effect.all([
    Capacity,
    Sleeping,
    ServedClient,
    CurrentGame
  ])
  const run = yield* runner("seat lookups")
  const clients = yield* ClientAllowances.make(now)
  const { allowances, allows } = clients
  const isGateway = gameClient.runners !== null
  const seats = new SeatCharges(allowances.seats, (room): void => rooms.touch(room))
  const rooms: RoomCharges = new RoomCharges({
    allowances,
    nowMs: now,
    seatedIn: (room) => seats.holdersIn(room),
    isStored: (room, awayMs) => isGateway ? awayMs < (lifetime?.roomMs ?? 0) : sleeping?.has(room) === true
  })
  /** The rooms that count towards this node's capacity. A gateway's runners have more. */
  let counted: ReadonlySet<RoomId> = new Set([mainRoom])
  let awake = new Map<RoomId, RoomSummary | null>()
  /** The lists that `awake` was built from. Null if it holds more. */
  let sources: readonly [listed: unknown, elsewhere: unknown] | null = null

  const exists = (room: RoomId): boolean =>
    room === mainRoom || awake.has(room) || rooms.has(room) || sleeping?.has(room) === true
  const hasSeat = (room: RoomId, token: SeatToken): boolean => gameClient.hasSeat(room, token)
  const mayBeElsewhere = (room: RoomId): boolean =>
    isGateway ? lifetime !== undefined || exists(room) : sleeping?.has(room) === true

  /** Keeps a room loaded until the scope closes, if it exists. Returns whether the token has a seat in its first view. */
  const load = Effect.fnUntraced(function*(room: RoomId, token: SeatToken) {
    const found = yield* Deferred.make<boolean>()
    yield* gameClient.follow(room, () => {
      if (!awake.has(room)) {
        awake.set(room, null)
        sources = null
      }
      Deferred.unsafeDone(found, Exit.succeed(hasSeat(room, token)))
    })
    return yield* Effect.orElseSucceed(Effect.timeout(found, loadsWithinMs), () => false)
  })

  /** Each runner has its own limit, and enforces it. The main room always has its slot. */
  const lacksRoomSlot = (holder: Holder): boolean => {
    const limit = capacity.rooms * Math.max(1, gameClient.runners?.count() ?? 1)
    return counted.size >= limit || (!holder.isHere && rooms.reaches(limit - 1, counted))
  }

  const take = (room: RoomId, token: SeatToken, holder: Holder): boolean => {
    const isOwn = hasSeat(room, token)
    const isNodeFull = !holder.isHere && seats.remote >= capacity.screens * seatsPerClient
    if (!isOwn && !allows("seats", holder, isNodeFull)) {
      if (rooms.isOpening(room)) rooms.left(room, holder)
      return false
    }
    const charge = seats.add(room, token, holder)
    const seemsNew = rooms.isOpening(room)
    const refund = (wasOwn: boolean): void => {
      charge.isVisit = wasOwn
      if (wasOwn && seemsNew) rooms.release(room)
    }
    rooms.seated(room, holder)
    if (lifetime === undefined || holder.isHere) return true
    if (isOwn) charge.isVisit = true
    else if (mayBeElsewhere(room)) run(Effect.map(Effect.scoped(load(room, token)), refund))
    return true
  }

  /** Call it before the seat is taken. */
  const checkReturn = (room: RoomId, token: SeatToken, holder: Holder): void => {
    if (hasSeat(room, token)) clients.returned(holder)
    else run(Effect.map(Effect.scoped(load(room, token)), (wasOwn) => wasOwn ? clients.returned(holder) : undefined))
  }

  /** Suspended rooms are free. */
  const count = (listed: ReadonlyArray<RoomSummary>, elsewhere: ReadonlyArray<RoomSummary>): void => {
    const all = new Map([...elsewhere, ...listed].map((one) => [one.room, one]))
    const suspended = [...all.values()].flatMap(({ isSuspended, room }) => isSuspended ? room : [])
    const exempt = new Set(suspended.slice(0, suspendedMax))
    counted = new Set([mainRoom, ...listed.map(({ room }) => room)].filter((room) => !exempt.has(room)))
    for (const room of exempt) rooms.release(room)
    for (const [room, summary] of all) if (summary !== awake.get(room)) rooms.touch(room)
    for (const room of awake.keys()) if (!all.has(room)) rooms.touch(room)
    awake = all
  }

  return {
    ...clients,
    holdersIn: (room: RoomId): ReadonlyArray<Holder> => seats.holdersIn(room),
    /** If a quota would refuse a seat that may be the player's own, the step that loads its room first. */
    lookUp: (room: RoomId, token: SeatToken, holder: Holder): Effect.Effect<unknown, never, Scope.Scope> | null => {
      const needed = exists(room) ? ["seats"] as const : ["seats", kindOf(room), "sleeping"] as const
      const isAtLimit = needed.some((resource) => allowances[resource].refusal(holder) !== null) ||
        (isGateway && !exists(room) && (lacksRoomSlot(holder) || clients.isShortOfMemory()))
      return isAtLimit && mayBeElsewhere(room) && !hasSeat(room, token) ? load(room, token) : null
    },
    /** Whether the token has a seat in the room, which is loaded until the scope closes. */
    provesSeat: (room: RoomId, token: SeatToken): Effect.Effect<boolean, never, Scope.Scope> =>
      hasSeat(room, token)
        ? Effect.succeed(true)
        : isGateway || mayBeElsewhere(room)
        ? load(room, token)
        : Effect.succeed(false),
    /** Charges a seat. Returns false if the holder's quota is used up. */
    sit: (room: RoomId, token: SeatToken, holder: Holder): boolean => {
      if (clients.isNewcomer(holder)) checkReturn(room, token, holder)
      seats.expire(now())
      const charge = seats.get(room, token)
      if (charge !== undefined) seats.keepUntil(charge, Infinity)
      return charge !== undefined || take(room, token, holder)
    },
    /** Records that a seat's player has left. `isKept` means that the host still reserves the seat. */
    rise: (room: RoomId, token: SeatToken, isKept: boolean): void => {
      const charge = seats.get(room, token)
      if (charge === undefined) return
      if (isKept && !charge.isVisit) seats.keepUntil(charge, now() + keptMs)
      else seats.release(room, token)
      if (!isKept) rooms.left(room, charge.holder)
    },
    stopWatching: (room: RoomId, holder: Holder): void => rooms.spectatorLeft(room, holder),
    /** Returns null if the room exists or the holder may open it, and otherwise the reason for refusing. */
    enter: (room: RoomId, holder: Holder): "address" | "too-many-rooms" | null => {
      if (exists(room)) return null
      if (clients.isShortOfMemory()) {
        clients.report("memory", "node", holder)
        return "too-many-rooms"
      }
      const isNodeFull = lacksRoomSlot(holder)
      if (!allows(kindOf(room), holder, isNodeFull)) return isNodeFull ? "too-many-rooms" : "address"
      if (!allows("sleeping", holder)) return "address"
      rooms.open(room, holder)
      return null
    },
    /** Updates the charges from the node's list of rooms. */
    look: (listed: ReadonlyArray<RoomSummary>): void => {
      const elsewhere = gameClient.runners?.rooms()
      if (sources?.[0] !== listed || sources[1] !== elsewhere) count(listed, elsewhere ?? [])
      sources = [listed, elsewhere]
      seats.expire(now())
      rooms.look(awake)
    }
  }
})

export type AddressQuotas = Effect.Effect.Success<ReturnType<typeof make>>
