/**
 * Which rooms a host's next tick has to visit. An idle room rests until its next timer is due or something happens to it,
 * so a tick costs nothing for it. The ticks that it has missed are added up when it wakes.
 */
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import { Deadlines } from "../../data/Deadlines.ts"
import type { RoomState } from "../../room/Room.ts"

/** A jump of the wall clock, or lost ticks, of this length may have left the rooms' time behind. */
const driftMaxMs = 250

interface Rest {
  readonly sinceTick: number
  readonly onWake: (missedTicks: number) => void
}

export class TickSchedule {
  /** The rooms that do not rest. The host removes those that it no longer has. */
  readonly awake = new Set<RoomId>()
  private readonly rests = new Map<RoomId, Rest>()
  private readonly ends = new Deadlines<RoomId>()
  /** The nodes that serve players in resting rooms. */
  private readonly nodes = new Set<PeerId>()
  /** The number of ticks so far. */
  private tick = 0
  /** The wall-clock time of tick 0, as of the last time that all rooms woke. */
  private originMs = 0

  constructor(private readonly periodMs: number) {}

  /** How many ticks from now visit no room. */
  get emptyTicks(): number {
    return this.awake.size > 0 ? 0 : this.ends.next - this.tick
  }

  /** Begins a tick, and wakes the rooms that it has to visit. */
  begin(wallMs: number, isMissing: (node: PeerId) => boolean): void {
    const originMs = wallMs - this.tick * this.periodMs
    if (Math.abs(originMs - this.originMs) > driftMaxMs || this.needsAny(isMissing)) {
      this.originMs = originMs
      this.wakeAll()
    }
    for (const room of this.ends.takeDue(this.tick)) this.wake(room)
    this.tick++
  }

  /** Counts ticks through which the host has slept. They must be among `emptyTicks`. */
  pass(ticks: number): void {
    this.tick += ticks
  }

  /** Leaves the room out of the next `ticks`, which may be infinity. */
  rest({ room, seats }: RoomState, ticks: number, onWake: Rest["onWake"]): void {
    this.awake.delete(room)
    this.rests.set(room, { sinceTick: this.tick, onWake })
    this.ends.set(room, this.tick + ticks)
    for (const { awaySince, node } of seats) if (awaySince === null) this.nodes.add(node)
  }

  /** Has the next tick visit the room, which may be new. */
  wake(room: RoomId): void {
    this.awake.add(room)
    const rest = this.rests.get(room)
    if (rest === undefined) return
    this.rests.delete(room)
    this.ends.delete(room)
    rest.onWake(this.tick - rest.sinceTick)
  }

  wakeAll(): void {
    for (const room of this.rests.keys()) this.wake(room)
    this.nodes.clear()
  }

  remove(room: RoomId): void {
    this.wake(room)
    this.awake.delete(room)
  }

  private needsAny(isMissing: (node: PeerId) => boolean): boolean {
    for (const node of this.nodes) if (isMissing(node)) return true
    return false
  }
}
