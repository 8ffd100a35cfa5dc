/**
 * Who is charged for each room that was opened through this node. The charge starts with the room's creator, and passes
 * to a player who stays. A room that nobody here holds is `vacated`: it still takes a slot until it closes, so it counts
 * towards a generous quota that only stops a loop of opening and leaving.
 */
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RoomSummary } from "../../../protocol/Session.ts"
import { isUnlisted } from "../../../protocol/Unlisted.ts"
import { Deadlines } from "../../data/Deadlines.ts"
import { type Allowance, type Holder, isSameHolder } from "./Allowances.ts"

type Kind = "rooms" | "unlisted" | "sleeping" | "vacated"

/** A room or its creator that has not appeared within this time is not expected any more. */
const appearsWithinMs = 10_000
const vacatedMs = 600_000
/** A node does not learn of players who leave through another node, so a sleeping room's charge ends by itself. */
const sleepingMs = 24 * 3_600_000
const chargesMax = 16_384
/** Nothing announces that a room has left the storage, so that is checked less often the longer the room has been away. */
const storageCheckMsMax = 30_000

interface Charge {
  holder: Holder
  kind: Kind
  /** When it became of this kind. */
  sinceMs: number
  /** When the room was last awake, or null if it has not appeared yet. */
  seenAtMs: number | null
  isAwake: boolean
  hadPlayer: boolean
  isOver: boolean
}

export interface Surroundings {
  readonly allowances: Readonly<Record<Kind, Allowance>>
  /** The holders of the room's seats at this node. */
  readonly seatedIn: (room: RoomId) => ReadonlyArray<Holder>
  /** Whether a room that was last awake this long ago is in the storage. */
  readonly isStored: (room: RoomId, awayMs: number) => boolean
  readonly nowMs: () => number
}

export const kindOf = (room: RoomId): "rooms" | "unlisted" => isUnlisted(room) ? "unlisted" : "rooms"

const lapsesAtMs = ({ kind, sinceMs }: Charge): number =>
  sinceMs + (kind === "vacated" ? vacatedMs : kind === "sleeping" ? sleepingMs : Infinity)

export class RoomCharges {
  private readonly charges = new Map<RoomId, Charge>()
  /** When each charge has to be reviewed, unless its room changes before. */
  private readonly reviews = new Deadlines<RoomId>()

  constructor(private readonly around: Surroundings) {}

  /** Whether the room has been charged for, but has not appeared yet. */
  isOpening(room: RoomId): boolean {
    return this.charges.get(room)?.seenAtMs === null
  }

  has(room: RoomId): boolean {
    return this.charges.has(room)
  }

  /** Whether remote holders have `limit` rooms that are opening or among `awake`. */
  reaches(limit: number, awake: ReadonlySet<RoomId>): boolean {
    if (this.charges.size < limit) return false
    let count = 0
    for (const [room, { holder, seenAtMs }] of this.charges) {
      if (!holder.isHere && (seenAtMs === null || awake.has(room))) count++
    }
    return count >= limit
  }

  open(room: RoomId, holder: Holder): void {
    const kind = kindOf(room)
    const sinceMs = this.around.nowMs()
    if (this.charges.size >= chargesMax) this.release(this.charges.keys().next().value!)
    this.charges.set(room, { holder, kind, sinceMs, seenAtMs: null, isAwake: false, hadPlayer: false, isOver: false })
    this.touch(room)
    this.around.allowances[kind].add(holder, 1)
  }

  release(room: RoomId): void {
    const charge = this.charges.get(room)
    if (charge !== undefined) this.around.allowances[charge.kind].add(charge.holder, -1)
    this.charges.delete(room)
    this.reviews.delete(room)
  }

  /** Has the next `look` review the room's charge. Call it when the room's summary or its seats here have changed. */
  touch(room: RoomId): void {
    if (this.charges.has(room)) this.reviews.set(room, -Infinity)
  }

  seated(room: RoomId, holder: Holder): void {
    const charge = this.charges.get(room)
    if (charge === undefined) return
    charge.hadPlayer = true
    this.touch(room)
    if (charge.kind === "vacated") this.moveIfFits(charge, holder, kindOf(room))
  }

  /** The holder has given up a seat for good. */
  left(room: RoomId, holder: Holder): void {
    const charge = this.charges.get(room)
    if (charge !== undefined && isSameHolder(charge.holder, holder)) this.passOn(room, charge)
    this.touch(room)
  }

  /** A spectator, such as a TV, can open a room too. In a room that has slept, the holder may still have a seat. */
  spectatorLeft(room: RoomId, holder: Holder): void {
    if (this.charges.get(room)?.kind !== "sleeping") this.left(room, holder)
  }

  look(awake: ReadonlyMap<RoomId, RoomSummary | null>): void {
    const nowMs = this.around.nowMs()
    for (const room of this.reviews.takeDue(nowMs)) {
      const charge = this.charges.get(room)!
      const againAtMs = this.review(room, charge, awake.get(room) ?? undefined, nowMs)
      if (this.charges.has(room)) this.reviews.set(room, Math.min(againAtMs, lapsesAtMs(charge)))
    }
  }

  /** Returns the time of the next review. */
  private review(room: RoomId, charge: Charge, summary: RoomSummary | undefined, nowMs: number): number {
    if (charge.isAwake || summary !== undefined) charge.seenAtMs = nowMs
    charge.isAwake = summary !== undefined
    const isYoung = nowMs - charge.sinceMs <= appearsWithinMs
    if (nowMs > lapsesAtMs(charge)) this.release(room)
    else if (summary !== undefined) {
      charge.hadPlayer ||= summary.players > 0
      charge.isOver = summary.stage === "over"
      const isSettled = summary.players === 0 || charge.kind === "sleeping" || (!isYoung && this.passOn(room, charge))
      if (isSettled) return Infinity
    } else if (charge.seenAtMs !== null || !isYoung) {
      this.absent(room, charge, nowMs)
      return nowMs + Math.min(storageCheckMsMax, (nowMs - charge.seenAtMs!) / 64)
    }
    return charge.sinceMs + appearsWithinMs
  }

  private absent(room: RoomId, charge: Charge, nowMs: number): void {
    const { hadPlayer, holder, isOver, kind } = charge
    charge.seenAtMs ??= nowMs
    if (holder.isHere || !hadPlayer || isOver || !this.around.isStored(room, nowMs - charge.seenAtMs)) {
      this.release(room)
    } else if (kind !== "vacated" && kind !== "sleeping") this.move(charge, holder, "sleeping")
  }

  /** Does nothing while the holder has a seat in the room. Returns false if no quota has space for the charge yet. */
  private passOn(room: RoomId, charge: Charge): boolean {
    const seated = this.around.seatedIn(room)
    return charge.kind === "vacated" ||
      seated.some((one) => isSameHolder(one, charge.holder)) ||
      seated.some((one) => this.moveIfFits(charge, one, charge.kind)) ||
      this.moveIfFits(charge, charge.holder, "vacated")
  }

  private moveIfFits(charge: Charge, holder: Holder, kind: Kind): boolean {
    const fits = this.around.allowances[kind].refusal(holder) === null
    if (fits) this.move(charge, holder, kind)
    return fits
  }

  private move(charge: Charge, holder: Holder, kind: Kind): void {
    const { allowances, nowMs } = this.around
    allowances[charge.kind].add(charge.holder, -1)
    allowances[kind].add(holder, 1)
    Object.assign(charge, { holder, kind, sinceMs: nowMs() })
  }
}
