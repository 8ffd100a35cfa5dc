/** The oracle of a runner cluster. It checks every state that any runner releases to clients. */
import { contains, type RoomState } from "../../core/Room.ts"
import { locksOf } from "../../core/standby/Registry.ts"
import { shardOf } from "../../layers/cluster/Ring.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Registry } from "../../protocol/Registry.ts"

interface Reign {
  readonly sinceMs: number
  readonly first: RoomState
  last: RoomState
}

/** The relative error allowed in an age, because clocks drift. */
const ageErrorMax = 0.03

export class Owners {
  readonly counts = { hot: 0, cold: 0 }
  private readonly reigns = new Map<RoomId, Map<number, Reign>>()
  /** For each shard, the epochs that started without a standby. */
  private readonly coldStarts = new Map<number, Set<number>>()

  /** For each shard, the last registry version in which it had no owner. */
  private readonly vacantAt = new Map<number, number>()

  /** `losesNothing` is true if clients see only states that are in the journal. */
  constructor(
    private readonly group: string,
    private readonly losesNothing: boolean,
    private readonly fail: (what: string) => void
  ) {}

  learned(registry: Registry): void {
    for (const [shard, lock] of locksOf(registry, this.group).entries()) {
      if (lock === null) this.vacantAt.set(shard, Math.max(registry.version, this.vacantAt.get(shard) ?? 0))
      if (lock?.cause === "start") {
        this.coldStarts.set(shard, (this.coldStarts.get(shard) ?? new Set<number>()).add(lock.epoch))
      }
    }
  }

  released(state: RoomState, ageMs: number, nowMs: number): void {
    const { ended, reign: { epoch, host }, room, seq } = state
    // A room's final event keeps the reign that ordered it, whichever runner shows it.
    if (ended) return
    const reigns = this.reigns.get(room) ?? new Map<number, Reign>()
    const own = reigns.get(epoch)
    if (own !== undefined && (own.last.reign.host !== host || own.last.seq > seq)) {
      this.fail(`one owner: ${room} has two logs in epoch ${epoch}`)
    }
    for (const [other, { first, last, sinceMs }] of reigns) {
      if (other < epoch && own === undefined) this.checkContinues(last, state)
      if (other <= epoch) continue
      if (nowMs - ageMs * (1 + ageErrorMax) > sinceMs) {
        this.fail(`one owner: ${room} still ticks in epoch ${epoch} while epoch ${other} is shown`)
      }
      this.checkContinues(state, first)
    }
    if (own !== undefined) return void (own.last = state)
    if (reigns.size > 0) this.counts[this.isColdBetween(room, Math.max(...reigns.keys()), epoch) ? "cold" : "hot"]++
    this.reigns.set(room, reigns.set(epoch, { sinceMs: nowMs, first: state, last: state }))
  }

  /** Checks a view that a gateway shows. */
  seen(room: RoomId, epoch: number, seq: number, game: unknown): void {
    const last = this.reigns.get(room)?.get(epoch)?.last
    if (last === undefined || last.seq < seq || (last.seq === seq && last.game !== game)) {
      this.fail(`same state: a gateway and the owner in epoch ${epoch} disagree on event ${seq} of ${room}`)
    }
  }

  /** Whether the room has been without an owner since it had this state, and may have lost it. An update may drop the plain ticks of the last second. */
  mayHaveLost({ reign: { epoch }, room }: RoomState, isLastSecond: boolean): boolean {
    const wasVacant = (this.vacantAt.get(shardOf(this.group, room)) ?? 0) > epoch
    return (!this.losesNothing || isLastSecond) && (wasVacant || this.isColdBetween(room, epoch, Infinity))
  }

  private isColdBetween(room: RoomId, from: number, to: number): boolean {
    return [...this.coldStarts.get(shardOf(this.group, room)) ?? []].some((epoch) => epoch > from && epoch <= to)
  }

  private checkContinues(older: RoomState, newer: RoomState): void {
    const [from, to] = [older.reign.epoch, newer.reign.epoch]
    if (older.seed === newer.seed ? contains(newer, older) : newer.predecessor !== undefined && newer.seq > older.seq) {
      return
    }
    if (this.losesNothing || !this.isColdBetween(older.room, from, to)) {
      this.fail(
        `nothing lost: event ${older.seq} of ${older.room} was shown in epoch ${from} but is not in epoch ${to}`
      )
    }
  }
}
