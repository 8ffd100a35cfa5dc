/**
 * What each address has by way of this node: seats and rooms. A seat counts for as long as the host keeps it, though its player is
 * gone, and a room for as long as it is there: so nobody gets more by coming and going.
 */
import { Effect, Schedule } from "effect"
import { Quota } from "../../core/admission/Quota.ts"
import type { Source } from "../../core/admission/Source.ts"
import { mainRoom, type RoomId, type SeatToken } from "../../protocol/Ids.ts"
import { AddressLimits } from "../../services/AddressLimits.ts"
import { Capacity } from "../../services/Capacity.ts"
import { organ } from "../../services/Organs.ts"

/** The most seats of all strangers at one node, for each screen that it serves. */
const seatsPerScreen = 16
/** This share of the rooms is left to this machine's own people. */
const roomsKept = 1 / 16
/** A room that is not there after so long never came. */
const openedWithinMs = 10_000
const lookEveryMs = 1_000

interface Seat {
  readonly source: Source
  /** When it is nobody's any more; null while somebody plays there. */
  freeAtMs: number | null
}

interface Opened {
  readonly source: Source
  readonly atMs: number
  wasThere: boolean
}

const nameOf = (room: RoomId, token: SeatToken): string => `${token} ${room}`

/** `keptMs`: how long the host keeps the seat of a player who is gone. */
export const make = Effect.fnUntraced(function*(keptMs: number, now: () => number) {
  const limits = yield* AddressLimits
  const capacity = yield* Capacity
  const seatQuota = new Quota({ each: limits.seats, strangers: capacity.screens * seatsPerScreen, here: Infinity })
  const roomQuota = new Quota({
    each: limits.rooms,
    strangers: Math.ceil(capacity.rooms * (1 - roomsKept)),
    here: Infinity
  })
  const seats = new Map<string, Seat>()
  const opened = new Map<RoomId, Opened>()
  let there: ReadonlySet<RoomId> = new Set([mainRoom])

  const free = (name: string, { source }: Seat): void => {
    if (seats.delete(name)) seatQuota.giveBack(source)
  }
  const tidy = Effect.sync(() => {
    for (const [name, seat] of seats) if (seat.freeAtMs !== null && seat.freeAtMs <= now()) free(name, seat)
  })
  yield* organ("the count of seats by address", Effect.repeat(tidy, Schedule.spaced(lookEveryMs)))

  return {
    /** Whether this address may have this seat. From then on it has it. */
    sit: (room: RoomId, token: SeatToken, source: Source): boolean => {
      const before = seats.get(nameOf(room, token))
      if (before !== undefined) before.freeAtMs = null
      else if (!seatQuota.take(source)) return false
      else seats.set(nameOf(room, token), { source, freeAtMs: null })
      return true
    },
    /** Nobody plays there any more. `isKept`: the host keeps it for a while. */
    rise: (room: RoomId, token: SeatToken, isKept: boolean): void => {
      const seat = seats.get(nameOf(room, token))
      if (seat === undefined) return
      if (isKept) seat.freeAtMs = now() + keptMs
      else free(nameOf(room, token), seat)
    },
    /** Why this address may not go there; null: it may open the room, or that is there. */
    enter: (room: RoomId, source: Source): "address" | "too-many-rooms" | null => {
      if (there.has(room) || opened.has(room)) return null
      if (there.size >= capacity.rooms || roomQuota.refusal(source) === "all") return "too-many-rooms"
      if (!roomQuota.take(source)) return "address"
      opened.set(room, { source, atMs: now(), wasThere: false })
      return null
    },
    /** These are there now. */
    look: (rooms: ReadonlyArray<RoomId>): void => {
      there = new Set([mainRoom, ...rooms])
      for (const [room, one] of opened) {
        one.wasThere ||= there.has(room)
        if (there.has(room) || (!one.wasThere && now() - one.atMs < openedWithinMs)) continue
        opened.delete(room)
        roomQuota.giveBack(one.source)
      }
    }
  }
})

export type Holdings = Effect.Effect.Success<ReturnType<typeof make>>
