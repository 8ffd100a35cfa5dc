/**
 * Lists, for each shard, the rooms whose stored state may have waiting effects. A stored room is only loaded when a client
 * asks for it, so without the list a match's result would wait for ever once its owner and standby had both stopped.
 *
 * The list is a row of the journal. It is fenced like a room's rows, and written with the first row that needs it.
 */
import { Effect, Schema } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { RoomId, type Seq } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { duePerPage, type JournalRow, type NamesQuery, shardCount } from "../../../protocol/Registry.ts"
import * as Namesakes from "../deploys/Namesakes.ts"
import { shardOf } from "../placement/Ring.ts"
import { isReserved, reservedName } from "../rooms/RoomJournal.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"

const readRooms = bodyReader(Schema.Array(RoomId))
const readsAtOnce = 4

const nameOf = ({ shard }: Pick<OwnedShard, "shard">): RoomId => reservedName(`utbox-${shard}`)

interface List {
  /** The listed rooms that this runner cannot load. */
  readonly blocked: Set<RoomId>
  readonly rooms: Set<RoomId>
  /** Counts the changes. `stored` is the last count that is known to be in the journal. */
  changes: number
  stored: number
}

export class OutboxIndex {
  /** Each epoch of a shard is another object, so it begins without a list. */
  private readonly lists = new WeakMap<OwnedShard, List>()

  constructor(
    private readonly context: RunnerContext,
    private readonly shards: Shards,
    private readonly storing: Storing
  ) {}

  /** Call before a room's row is written. Returns false if the row has to wait until the shard's list has been read. */
  admits(shard: OwnedShard, state: RoomState): boolean {
    if (pendingIn(state).length === 0) return true
    const list = this.lists.get(shard)
    if (list?.rooms.has(state.room) === false) {
      list.rooms.add(state.room)
      list.changes++
    }
    return list !== undefined
  }

  /** The lists that have changed, and a function to call if they have been stored. */
  rows(): { readonly rows: ReadonlyArray<JournalRow>; readonly stored: () => void } {
    const changed = [...this.shards.owned.values()].flatMap((shard) => {
      const list = this.lists.get(shard)
      return list === undefined || list.stored === list.changes ? [] : [{ shard, list, seq: list.changes as Seq }]
    })
    return {
      rows: changed.map(({ list, seq, shard }) => ({
        room: nameOf(shard),
        shard: shard.shard,
        epoch: shard.lock.epoch,
        seq,
        isSnapshot: true,
        bytes: encodeBody([...list.rooms], "msgpack")
      })),
      stored: () => changed.forEach(({ list, seq }) => list.stored = Math.max(list.stored, seq))
    }
  }

  /** Stores the list now, for a row that does not go through the journal writer. Returns whether the row may follow. */
  include(shard: OwnedShard, state: RoomState): Effect.Effect<boolean> {
    return Effect.gen(this, function*() {
      if (pendingIn(state).length === 0) return true
      if (!this.admits(shard, state)) return false
      const { rows, stored } = this.rows()
      if (rows.length > 0 && (yield* this.storing.append(this.context.group, rows)) !== true) return false
      stored()
      return true
    })
  }

  /** Lets the next `look` strike off a deleted room that could not be loaded. */
  unblock(shard: OwnedShard, room: RoomId): void {
    this.lists.get(shard)?.blocked.delete(room)
  }

  /** The rooms on all lists of another group. Null if the storage does not answer. */
  roomsOf(group: string): Effect.Effect<Set<RoomId> | null> {
    const shards = Array.from({ length: shardCount }, (_, shard) => shard)
    return Effect.map(
      Effect.forEach(shards, (shard) => this.stored(group, shard), { concurrency: readsAtOnce }),
      (lists) => lists.includes(null) ? null : new Set(lists.flatMap((rooms) => rooms!))
    )
  }

  /** Reads the lists of newly owned shards, loads their rooms, and strikes off those that have nothing left to deliver. */
  look(wake: (room: RoomId) => Effect.Effect<unknown, unknown>): Effect.Effect<void> {
    const busy = [...this.shards.owned.values()].filter((shard) => this.lists.get(shard)?.rooms.size !== 0)
    const each = (shard: OwnedShard) =>
      Effect.gen(this, function*() {
        const list = this.lists.get(shard) ?? (yield* this.read(shard))
        for (const room of Array.from(list?.rooms ?? [])) {
          if (yield* this.shards.roomLocks.hold(room, this.check(shard, list!, room))) yield* Effect.ignore(wake(room))
        }
      })
    return Effect.forEach(busy, each, { concurrency: readsAtOnce, discard: true })
  }

  private stored(group: string, shard: number): Effect.Effect<ReadonlyArray<RoomId> | null> {
    return Effect.flatMap(this.storing.journal(group, nameOf({ shard })), (rows) => {
      const rooms = rows && (rows.length === 0 ? [] : readRooms(rows.at(-1)!.bytes))
      return rows !== null && rooms === null ? this.rebuilt(group, shard) : Effect.succeed(rooms)
    })
  }

  /** Replaces a damaged list with all of the shard's rooms, since any of them may have waiting effects. */
  private rebuilt(group: string, shard: number): Effect.Effect<ReadonlyArray<RoomId> | null> {
    return Effect.gen(this, function*() {
      const { rooms: ask } = this.storing
      const rooms: Array<RoomId> = []
      for (let after: RoomId | null | undefined = null; after !== undefined;) {
        const query: NamesQuery = { group, isUnfinished: false, after }
        const names: ReadonlyArray<RoomId> | null = yield* ask("journal", (all) => all.names(query))
        if (names === null) return null
        rooms.push(...names.filter((name) => !isReserved(name) && shardOf(group, name) === shard))
        after = names[duePerPage - 1]
      }
      const result = "every room of the shard is checked"
      yield* Effect.annotateLogs(Effect.logError("a list of waiting effects is damaged"), { group, shard, result })
      return rooms
    })
  }

  private read(shard: OwnedShard): Effect.Effect<List | undefined> {
    return Effect.map(this.stored(this.context.group, shard.shard), (rooms) => {
      if (rooms === null) return undefined
      const list = { rooms: new Set(rooms), blocked: new Set<RoomId>(), changes: 0, stored: 0 }
      this.lists.set(shard, list)
      return list
    })
  }

  /** Returns whether the room has to be loaded. */
  private check(shard: OwnedShard, list: List, room: RoomId): Effect.Effect<boolean> {
    const { context: { group }, shards, storing } = this
    const strike = (): false => {
      list.rooms.delete(room)
      list.blocked.delete(room)
      list.changes++
      return false
    }
    return Effect.suspend(() => {
      const hosted = shards.rooms.get(room)
      if (hosted !== undefined) return Effect.succeed(hosted.journal.kept > hosted.pendingAtSeq && strike())
      if (list.blocked.has(room) || shards.unstored.has(room)) return Effect.succeed(false)
      return Effect.map(storing.journal(group, room), (rows) => {
        if (rows === null || shards.owned.get(shard.shard) !== shard) return false
        const stored = Namesakes.read(this.context, group, rows)
        if (stored === undefined || !Namesakes.isLive(stored)) return strike()
        if (stored.problem !== null || stored.state!.stranded !== undefined) {
          // It stays on the list for a runner that can load it. One attempt here logs the reason.
          list.blocked.add(room)
          return true
        }
        return pendingIn(stored.state!).length > 0 || strike()
      })
    })
  }
}
