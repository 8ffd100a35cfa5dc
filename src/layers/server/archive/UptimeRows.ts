/** Reads and writes the records of `core/cluster/Uptime`. Each is a row of the journal, fenced like those of its shard's rooms. */
import { Effect, Iterable } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { recordEveryMs } from "../../../core/cluster/Uptime.ts"
import { returnMs } from "../../../core/room/Outages.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId, Seq } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { duePerPage, type JournalRow } from "../../../protocol/Registry.ts"
import { UptimeRecord } from "../../../protocol/RoomTime.ts"
import type { Versions } from "../deploys/Versions.ts"
import { shardOf } from "../placement/Ring.ts"
import { reservedName } from "../rooms/RoomJournal.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"

const readRecord = bodyReader(UptimeRecord)
const readsAtOnce = 4
/** How often to look for sleeping rooms that have to wake soon. */
const searchEveryMs = 10_000

const nameOf = (shard: number): RoomId => reservedName(`uptime-${shard}`)

export class UptimeRows {
  /** When each shard was last seen to have a timer due soon. */
  private readonly nearAtMs = new Map<number, number>()
  /** The shards for which an earlier owner of this version has left a record. */
  private readonly recorded = new WeakSet<OwnedShard>()
  private searchedAtMs = -Infinity
  private writes = 0

  constructor(
    private readonly context: RunnerContext,
    private readonly shards: Shards,
    private readonly storing: Storing,
    private readonly versions: Versions
  ) {}

  /** Call before a stored room with a timer is hosted. Returns false if the storage does not answer. */
  read(shard: OwnedShard, room?: RoomState): Effect.Effect<boolean> {
    return Effect.gen(this, function*() {
      const isKnown = this.shards.uptime.knows(shard) || (yield* this.inherit(shard, this.context.group, shard.shard))
      if (!isKnown || room?.migrated === undefined || this.recorded.has(shard)) return isKnown
      // Until this version has records, those of the room's last one tell its sleep from an outage.
      const groups = yield* this.versions.others
      if (groups === null) return false
      return yield* Effect.every(groups, (group) => this.inherit(shard, group, shardOf(group, room.room)))
    })
  }

  /** Gives the shard the record of shard `number` in that group. */
  private inherit(shard: OwnedShard, group: string, number: number): Effect.Effect<boolean> {
    return Effect.gen(this, function*() {
      const rows = yield* this.storing.journal(group, nameOf(number))
      if (rows === null) return false
      const record = rows.length === 0 ? null : readRecord(rows.at(-1)!.bytes)
      if (rows.length > 0 && record === null) {
        const result = "each room counts the outage from its last event"
        yield* Effect.annotateLogs(Effect.logError("a record of uptime is damaged"), { shard: number, result })
      }
      if (group === this.context.group) {
        // A read that has overtaken this one may have been followed by this runner's own record.
        if (this.shards.uptime.knows(shard)) return true
        if (record !== null) this.recorded.add(shard)
      }
      this.shards.uptime.inherit(shard, record, this.shards.ownedAtMs(shard))
      return true
    })
  }

  /** Stores a record for each shard that has a timer due soon. */
  readonly write: Effect.Effect<void> = Effect.gen(this, function*() {
    const { context: { group, nowMs, wallMs }, nearAtMs, shards, storing } = this
    if (!shards.isUp() || !storing.mayAppend()) return
    const untilMs = Math.round(wallMs() + returnMs + 2 * searchEveryMs)
    const isNear = ({ time }: RoomState): boolean => (time?.originMs ?? 0) + (time?.deadlineMs ?? Infinity) < untilMs
    for (const [shard, { rooms }] of shards.owned) {
      if (Iterable.some(rooms.values(), isNear)) nearAtMs.set(shard, nowMs())
    }
    for (const shard of yield* this.withSleepers(untilMs)) nearAtMs.set(shard, nowMs())
    // A room may fall asleep between two searches.
    const near = [...shards.owned.values()].filter(({ shard }) =>
      nowMs() - (nearAtMs.get(shard) ?? -Infinity) < searchEveryMs + 2 * recordEveryMs
    )
    const known = yield* Effect.filter(near, (shard) => this.read(shard), { concurrency: readsAtOnce })
    if (known.length > 0 && shards.isUp()) yield* storing.append(group, known.map((shard) => this.rowOf(shard)))
  })

  /** The shards in which a sleeping room has to wake by then, or none if it is too soon for another search. */
  private withSleepers(untilMs: number): Effect.Effect<Iterable<number>> {
    const { context: { group, nowMs }, shards, storing } = this
    if (nowMs() - this.searchedAtMs < searchEveryMs || shards.owned.size === 0) return Effect.succeed([])
    this.searchedAtMs = nowMs()
    return Effect.map(
      storing.rooms("journal", (all) => all.due({ group, untilMs, after: null })),
      (due) =>
        due === null || due.length >= duePerPage
          ? shards.owned.keys()
          : due.flatMap(({ room }) => shards.rooms.has(room) ? [] : shardOf(group, room))
    )
  }

  private rowOf(shard: OwnedShard): JournalRow {
    const upAtMs = Math.round(this.context.wallMs())
    const record: UptimeRecord = { upAtMs, outages: this.shards.uptime.outagesOf(shard, upAtMs) }
    const place = { room: nameOf(shard.shard), shard: shard.shard, epoch: shard.lock.epoch, seq: ++this.writes as Seq }
    return { ...place, isSnapshot: true, bytes: encodeBody(record, "msgpack") }
  }
}
