/**
 * Per-address quotas on the seats taken and the rooms opened through this node. A seat counts for as long as the host
 * reserves it, even after its player disconnects, and a room for as long as it exists. Reconnecting therefore does not
 * reset a quota.
 */
import { Effect } from "effect"
import { Quota } from "../../core/admission/Quota.ts"
import type { Source } from "../../core/admission/Source.ts"
import { suspendedMax } from "../../core/sequencer/Lifecycle.ts"
import { mainRoom, type RoomId, type SeatToken } from "../../protocol/Ids.ts"
import { paced } from "../../services/Activity.ts"
import { AddressLimits } from "../../services/AddressLimits.ts"
import { Capacity } from "../../services/Capacity.ts"
import { organ } from "../../services/Organs.ts"
import { Sleeping } from "../../services/Sleeping.ts"

/** The limit on seats for all remote addresses together, as a multiple of the node's client capacity. */
const seatsPerScreen = 16
/** The fraction of rooms reserved for users on this machine. */
const roomsKept = 1 / 16
/** A room that has not appeared within this time is assumed to have failed to open. */
const openedWithinMs = 10_000
const lookEveryMs = 1_000

interface Seat {
  readonly source: Source
  /** When the seat stops counting; null while its player is connected. */
  freeAtMs: number | null
}

interface Opened {
  readonly source: Source
  readonly atMs: number
  wasThere: boolean
}

const nameOf = (room: RoomId, token: SeatToken): string => `${token} ${room}`

/** `keptMs` is how long the host reserves the seat of a disconnected player. */
export const make = Effect.fnUntraced(function*(keptMs: number, now: () => number) {
  const limits = yield* AddressLimits
  const capacity = yield* Capacity
  const sleeping = yield* Sleeping
  const seatQuota = new Quota({ each: limits.seats, strangers: capacity.screens * seatsPerScreen, here: Infinity })
  const roomQuota = new Quota({
    each: limits.rooms,
    strangers: Math.ceil(capacity.rooms * (1 - roomsKept)),
    here: Infinity
  })
  const seats = new Map<string, Seat>()
  const opened = new Map<RoomId, Opened>()
  let there: ReadonlySet<RoomId> = new Set([mainRoom])

  let exempt: ReadonlySet<RoomId> = new Set()

  const free = (name: string, { source }: Seat): void => {
    if (seats.delete(name)) seatQuota.giveBack(source)
  }
  const tidy = Effect.sync(() => {
    for (const [name, seat] of seats) if (seat.freeAtMs !== null && seat.freeAtMs <= now()) free(name, seat)
  })
  yield* organ("seat quota cleanup", paced(lookEveryMs, lookEveryMs, tidy))

  return {
    /** Charges a seat to an address. Returns false if its quota is used up. */
    sit: (room: RoomId, token: SeatToken, source: Source): boolean => {
      const before = seats.get(nameOf(room, token))
      if (before !== undefined) before.freeAtMs = null
      else if (!seatQuota.take(source)) return false
      else seats.set(nameOf(room, token), { source, freeAtMs: null })
      return true
    },
    /** Records that a seat's player has left. `isKept` means that the host still reserves the seat. */
    rise: (room: RoomId, token: SeatToken, isKept: boolean): void => {
      const seat = seats.get(nameOf(room, token))
      if (seat === undefined) return
      if (isKept) seat.freeAtMs = now() + keptMs
      else free(nameOf(room, token), seat)
    },
    /** Returns null if the room exists or the address may open it, and otherwise the reason for refusing. */
    enter: (room: RoomId, source: Source): "address" | "too-many-rooms" | null => {
      if (there.has(room) || opened.has(room) || sleeping?.has(room)) return null
      if (there.size - exempt.size >= capacity.rooms || roomQuota.refusal(source) === "all") return "too-many-rooms"
      if (!roomQuota.take(source)) return "address"
      opened.set(room, { source, atMs: now(), wasThere: false })
      return null
    },
    /** Updates the set of existing rooms, and releases the quota of those that have closed or are suspended. */
    look: (rooms: ReadonlyArray<RoomId>, suspended: ReadonlyArray<RoomId> = []): void => {
      exempt = new Set(suspended.slice(0, suspendedMax))
      there = new Set([mainRoom, ...rooms])
      for (const [room, one] of opened) {
        one.wasThere ||= there.has(room)
        if ((there.has(room) && !exempt.has(room)) || (!one.wasThere && now() - one.atMs < openedWithinMs)) continue
        opened.delete(room)
        roomQuota.giveBack(one.source)
      }
    }
  }
})

export type AddressQuotas = Effect.Effect.Success<ReturnType<typeof make>>
