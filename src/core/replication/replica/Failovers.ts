/**
 * The host changes that this node has seen: each one's failover time, and whether any play was
 * undone.
 */
import { roomsMax } from "../../../protocol/Event.ts"
import type { Clock, PeerId, RoomId } from "../../../protocol/Ids.ts"
import { equals, type ReignCause, type ReignRef } from "../../../protocol/Reign.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import { restMs } from "../../host/sequencer/Sleep.ts"
import { type ReignChange, ReignHistory } from "./ReignHistory.ts"

interface Lineage {
  clock: Clock
  /** The reign of the newest tick, and when its last event was applied. */
  reign: ReignRef
  at: number
  parted: boolean
}

/**
 * Synchronous; times are monotonic milliseconds. `changed` is called when a room's clock first advances in a new reign.
 */
export class Failovers extends ReignHistory {
  private readonly rooms = new Map<RoomId, Lineage>()
  /** When the newest tick of any room was applied, or null. */
  lastTickAt: number | null = null

  /** `idleUntilMs`: until when the rooms of that host may have gone without ticks although it was running. */
  constructor(
    private readonly changed: (change: ReignChange) => void,
    private readonly idleUntilMs: (host: PeerId) => number = () => -Infinity
  ) {
    super()
  }

  /** A reign was accepted. */
  reigned(reign: ReignRef, cause: ReignCause): void {
    if (this.of(reign) === undefined) this.add(reign, cause, null)
  }

  /** An event or snapshot of this reign brought a room to this clock at `nowMs`. `mayRest`: it may have skipped ticks. */
  applied(room: RoomId, reign: ReignRef, clock: Clock, nowMs: number, mayRest = false): void {
    const lineage = this.rooms.get(room)
    if (lineage === undefined) {
      // Bounds the table. A room that still exists is added again by its next event.
      setBounded(this.rooms, room, { clock, reign, at: nowMs, parted: false }, 2 * roomsMax)
      this.lastTickAt = nowMs
      return
    }
    if (clock !== lineage.clock) this.lastTickAt = nowMs
    if (equals(reign, lineage.reign)) {
      lineage.clock = clock
      lineage.at = nowMs
      return
    }
    // A room that was resting has not waited for the new host, unless others were ticking just now.
    if (mayRest && clock === lineage.clock) lineage.at = nowMs - this.lastTickAt! < restMs ? this.lastTickAt! : nowMs
    // The first events of a new reign may not advance the clock. The failover lasts until one does.
    if (clock === lineage.clock) return
    const entry = this.of(reign)
    const nothingLost = !lineage.parted && clock > lineage.clock
    const failoverMs = Math.max(0, nowMs - Math.max(lineage.at, this.idleUntilMs(lineage.reign.host)))
    this.rooms.set(room, { clock, reign, at: nowMs, parted: false })
    if (entry === undefined || entry.interregnumMs !== null) return
    this.measured(reign, failoverMs)
    this.changed({
      epoch: reign.epoch,
      cause: entry.cause,
      from: lineage.reign,
      to: reign,
      failoverMs,
      nothingLost
    })
  }

  /** The room was replaced by a state from another lineage. */
  parted(room: RoomId): void {
    const lineage = this.rooms.get(room)
    if (lineage !== undefined) lineage.parted = true
  }
}
