/**
 * The outages of a runner's shards. Times are milliseconds since 1970.
 *
 * A runner notices when it is stalled, or has lost its lease or the storage. It cannot notice its own crash, so it stores a
 * record for each shard that has a timer due soon. The shard's next owner takes the time since that record for an outage. An old
 * record is as good: any timer then had so much time left that it is postponed as far as timers go (see `room/Outages`).
 */
import { type Outages, outagesMax, type UptimeRecord } from "../../protocol/RoomTime.ts"
import { outageMinMs, returnMs } from "../room/Outages.ts"

/** How often the records are stored, and so the most that a crash adds to a timer. */
export const recordEveryMs = 1_000

/** A running runner calls `look` more often than this. */
const gapMinMs = 2.5 * recordEveryMs

/** A sleeping room wakes when its timer is due, so by then every room has had an outage that ended this long ago. */
const keptMs = 5 * returnMs

const none: Outages = []

const latest = (outages: Outages, nowMs: number): Outages =>
  outages.filter(([, untilMs]) => untilMs > nowMs - keptMs).sort((a, b) => a[0] - b[0]).slice(-outagesMax)

export class Uptime {
  private own: Outages = none
  private upAtMs: number | null = null
  private wasDown = false
  /** What earlier owners have left. Each epoch of a shard is another object. */
  private readonly inherited = new WeakMap<object, UptimeRecord>()

  /** Notes whether players can play on this runner now. Returns whether an outage has just ended. */
  look(isUp: boolean, nowMs: number): boolean {
    const { upAtMs, wasDown } = this
    this.wasDown = !isUp
    if (!isUp) return false
    this.upAtMs = nowMs
    if (upAtMs === null || nowMs - upAtMs < (wasDown ? outageMinMs : gapMinMs)) return false
    this.own = latest([...this.own, [upAtMs, nowMs]], nowMs)
    return true
  }

  knows(shard: object): boolean {
    return this.inherited.has(shard)
  }

  /**
   * `ownedAtMs` is when this runner got the shard. The newest record counts. Without any, each room counts from its
   * own last event.
   */
  inherit(shard: object, record: UptimeRecord | null, ownedAtMs: number): void {
    const { outages = none, upAtMs = 0 } = record ?? {}
    if (upAtMs <= (this.inherited.get(shard)?.upAtMs ?? -1)) return
    const gap: Outages = ownedAtMs - upAtMs < outageMinMs ? none : [[upAtMs, ownedAtMs]]
    this.inherited.set(shard, { upAtMs, outages: [...outages, ...gap] })
  }

  outagesOf(shard: object, nowMs: number): Outages {
    const inherited = this.inherited.get(shard)?.outages ?? none
    return inherited.length + this.own.length === 0 ? none : latest([...inherited, ...this.own], nowMs)
  }
}
