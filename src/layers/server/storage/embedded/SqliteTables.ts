/**
 * The tables of the embedded storage. A row's id is its room's id followed by its position in the room, so a room's rows
 * lie together, and a move writes one page and no index. Only `search` reads the rows of many rooms.
 */
import { crc32 } from "node:zlib"
import type * as JournalRules from "../../../../core/cluster/JournalRules.ts"
import type { Epoch, RoomId, Seq } from "../../../../protocol/Ids.ts"
import { duePerPage, keptDays, movedEpoch, roomsPerCleanup } from "../../../../protocol/JournalLimits.ts"
import { ownRoomsMax } from "../../../../protocol/OwnRoomOrder.ts"
import type { DueQuery, DueRoom, JournalRow, NamesQuery, Registry, Search } from "../../../../protocol/Registry.ts"
import { damaged } from "../../../sqlite/SqliteErrors.ts"
import type { FoundRow, ListedRow, StoredListing } from "../StoredForms.ts"
import type { Snapshot, SqliteFile } from "./SqliteFile.ts"

/** `hasEnded` is set on the snapshot of a room that has ended. */
export type Row = JournalRules.Row<StoredListing> & { readonly hasEnded?: boolean }

/** `has_tail` is set if a room's last row is neither a snapshot nor a mark. `ended_at` is set if it has ended, moved or is spent. */
export const schema = `
  create table registry (id integer primary key, json text not null) strict;
  create table game (name text not null) strict;
  create table rooms (
    id integer primary key, shard_group text not null, room text not null,
    has_tail integer not null default 0, is_moved integer not null default 0, ended_at integer,
    unique (shard_group, room)
  ) strict;
  create index rooms_with_tail on rooms (shard_group, room) where has_tail;
  create index rooms_ended on rooms (ended_at) where ended_at is not null;
  create table journal (
    id integer primary key, shard integer not null, epoch integer not null, seq integer not null,
    is_snapshot integer not null, sum integer not null, bytes blob not null
  ) strict;
  create table listings (
    id integer primary key, shard_group text not null, room text not null, wake_at integer not null, listing blob not null
  ) strict;
  create index listings_due on listings (shard_group, wake_at, room);
  create table seats (id integer, account blob, primary key (id, account)) strict, without rowid;
  create index seats_by_account on seats (account)`

const rowsOf = (id: string): string => `journal.id between ${id} << 32 and (${id} << 32) + 0xffffffff`

/** What a write needs to know about a room. */
interface Head {
  readonly id: number
  /** The position of the last row, and that row's epoch and sequence number. */
  position: number
  epoch: Epoch
  seq: Seq
  hasTail: number
  endedAtMs: number | null
  isListed: number
  /** The accounts in `seats`, if they are known. */
  accounts?: string | undefined
}

const headsMax = 10_000

const findHead = `
  select rooms.id, journal.id & 0xffffffff as position, epoch, seq, has_tail as hasTail, ended_at as endedAtMs,
    exists (select 1 from listings where listings.id = rooms.id) as isListed
  from rooms left join journal on journal.id = (select max(id) from journal where ${rowsOf("rooms.id")})
  where shard_group = ? and room = ?`

/** Steps from group to group in the index, instead of reading every room. */
const findGroups = `
  with recursive found (name) as (
    select '' union all
    select (select min(shard_group) from rooms where shard_group > name) from found where name is not null
  )
  select name from found where name <> ''`

/** An index keeps stale copies of its entries, so it must not hold an account's id. */
const digestOf = (accountId: string): Uint8Array =>
  // The thread loads the module on demand, because a server without accounts has no use for it.
  process.getBuiltinModule("node:crypto").createHash("sha256").update(accountId).digest().subarray(0, 16)

const sumOf = ({ bytes, epoch, seq }: Pick<JournalRow, "bytes" | "epoch" | "seq">): number =>
  (crc32(bytes) ^ epoch ^ seq) | 0

type Reader = Pick<Snapshot, "all">

export const groupsIn = (reader: Reader): ReadonlyArray<string> =>
  reader.all<{ name: string }>(findGroups).map(({ name }) => name)

/** `path` names the file in an error. */
export const journalIn = (reader: Reader, path: string, group: string, room: RoomId): ReadonlyArray<JournalRow> => {
  const rows = reader.all<Omit<JournalRow, "room"> & { sum: number }>(
    `select shard, epoch, seq, is_snapshot as isSnapshot, sum, bytes from rooms join journal on ${rowsOf("rooms.id")}
    where shard_group = ? and room = ? order by journal.id`,
    [group, room]
  )
  return rows.map(({ sum, ...row }) => {
    if (sum !== sumOf(row)) throw damaged(path, `a row of the room "${room}" has a wrong checksum`)
    return { room, ...row, isSnapshot: Boolean(row.isSnapshot) }
  })
}

export class SqliteTables implements JournalRules.Tables<StoredListing> {
  registry: Pick<Registry, "locks"> = { locks: {} }
  private readonly heads = new Map<string, Head>()
  /** The time of the running transaction. */
  private nowMs = 0

  constructor(private readonly file: SqliteFile) {}

  transaction<A>(nowMs: number, change: () => A): A {
    const { registry } = this
    this.nowMs = nowMs
    if (this.heads.size > headsMax) this.heads.clear()
    try {
      return this.file.transaction(change)
    } catch (error) {
      this.heads.clear()
      this.registry = registry
      throw error
    }
  }

  /** Throws if a table is missing or its root is damaged. Reading the whole file would delay the start. */
  check(): void {
    for (const table of ["rooms", "journal", "listings", "seats"]) {
      const isEmpty = this.file.all(`select 1 from ${table} limit 1`).length === 0
      if (!isEmpty && this.readRegistry() === null) throw damaged(this.file.path, "its registry is missing")
    }
  }

  /** The registry as JSON, or null if none has been stored. */
  readRegistry(): string | null {
    return this.file.all<{ json: string }>("select json from registry")[0]?.json ?? null
  }

  writeRegistry(json: string): void {
    this.file.run("insert or replace into registry values (1, ?)", [json])
    this.registry = JSON.parse(json)
  }

  last(group: string, room: RoomId): Head | null {
    const key = `${group}/${room}`
    const head = this.heads.get(key) ?? this.file.all<Head>(findHead, [group, room])[0]
    if (head === undefined) return null
    this.heads.set(key, head)
    return head
  }

  add(group: string, row: Row): void {
    const { bytes, epoch, isSnapshot, listing, room, seq, shard } = row
    const head = this.last(group, room) ?? this.create(group, row)
    if (isSnapshot) this.file.run(`delete from journal where ${rowsOf("?1")}`, [head.id])
    head.position = isSnapshot ? 0 : head.position + 1
    head.epoch = epoch
    head.seq = seq
    this.file.run(
      "insert into journal values ((? << 32) + ?, ?, ?, ?, ?, ?, ?)",
      [head.id, head.position, shard, epoch, seq, isSnapshot, sumOf(row), bytes]
    )
    const isMoved = epoch === movedEpoch
    const hasTail = Number(!isSnapshot && !isMoved)
    const endedAtMs = isMoved || row.hasEnded || row.isSpent ? this.nowMs : null
    if (hasTail !== head.hasTail || endedAtMs !== head.endedAtMs) {
      const values = [hasTail, isMoved, endedAtMs, head.id]
      this.file.run("update rooms set has_tail = ?, is_moved = ?, ended_at = ? where id = ?", values)
      head.hasTail = hasTail
      head.endedAtMs = endedAtMs
    }
    if (listing?.wakeAtMs === null) this.unlist(group, room)
    else if (listing !== undefined) this.list(head, group, room, listing)
  }

  unlist(group: string, room: RoomId): void {
    const head = this.last(group, room)
    if (!head?.isListed) return
    this.file.run("delete from listings where id = ?", [head.id])
    this.file.run("delete from seats where id = ?", [head.id])
    head.isListed = 0
    head.accounts = undefined
  }

  remove(group: string, room: RoomId): void {
    const head = this.last(group, room)
    if (head === null) return
    this.unlist(group, room)
    this.file.run(`delete from journal where ${rowsOf("?1")}`, [head.id])
    this.file.run("delete from rooms where id = ?", [head.id])
    this.heads.delete(`${group}/${room}`)
  }

  /** Deletes some of the unlisted rooms that ended or moved long ago, and returns how many. */
  cleanUp(): number {
    const old = this.file.all<{ name: string; room: RoomId }>(
      `select shard_group as name, room from rooms
      where ended_at < ? and not exists (select 1 from listings where listings.id = rooms.id) limit ${roomsPerCleanup}`,
      [this.nowMs - keptDays * 86_400_000]
    )
    for (const { name, room } of old) this.remove(name, room)
    return old.length
  }

  journal(group: string, room: RoomId): ReadonlyArray<JournalRow> {
    return journalIn(this.file, this.file.path, group, room)
  }

  /** The rooms of a group in order of name, including those that have moved. */
  rooms(group: string, after: string): ReadonlyArray<RoomId> {
    return this.namesWhere("true", group, after)
  }

  groups(): ReadonlyArray<string> {
    return groupsIn(this.file)
  }

  names({ after, group, isUnfinished }: NamesQuery): ReadonlyArray<RoomId> {
    return this.namesWhere(isUnfinished ? "has_tail" : "not is_moved", group, after ?? "")
  }

  due({ after, group, untilMs }: DueQuery): ReadonlyArray<DueRoom> {
    return this.file.all(
      `select wake_at as wakeAtMs, room from listings where shard_group = ? and wake_at <= ? and (wake_at, room) > (?, ?)
      order by wake_at, room limit ${duePerPage}`,
      [group, untilMs, after?.wakeAtMs ?? -1, after?.room ?? ""]
    )
  }

  listed(accountId: string, after: string): ReadonlyArray<ListedRow> {
    return this.file.all(
      `select room, listing from seats cross join listings using (id) where account = ? and room > ?
      order by room limit ${ownRoomsMax}`,
      [digestOf(accountId), after]
    )
  }

  search({ account, after, before, containing, groups, limit }: Search): ReadonlyArray<FoundRow> {
    const source = account === undefined ? "rooms where" : "seats cross join rooms using (id) where account = ?5 and"
    const namesIn = (group: string): ReadonlyArray<{ room: RoomId }> =>
      this.file.all(
        // Every text sorts before a blob.
        `select room from ${source} shard_group = ?1 and room > ?2 and room < ?3 order by room limit ?4`,
        [group, after ?? "", before ?? new Uint8Array(1), limit, ...account === undefined ? [] : [digestOf(account)]]
      )
    const names = [...new Set(groups.flatMap(namesIn).map(({ room }) => room))]
      .sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b))).slice(0, limit)
    const findRoom = `
      select shard_group as "group", room, (select listing from listings where listings.id = rooms.id) as listing
      from rooms where shard_group = ?1 and room = ?2
        and (?3 is null or exists (select 1 from journal where ${rowsOf("rooms.id")} and instr(bytes, ?3) > 0))`
    return names.flatMap((room) => {
      const found = groups.flatMap((group) => this.file.all<FoundRow>(findRoom, [group, room, containing ?? null]))
      return found.length > 0 ? found : { group: null, room, listing: null }
    })
  }

  private namesWhere(condition: string, group: string, after: string): ReadonlyArray<RoomId> {
    const index = condition === "has_tail" ? "indexed by rooms_with_tail" : ""
    return this.file.all<{ room: RoomId }>(
      `select room from rooms ${index} where shard_group = ? and room > ? and ${condition} order by room limit ${duePerPage}`,
      [group, after]
    ).map(({ room }) => room)
  }

  private create(group: string, { epoch, room, seq }: Row): Head {
    const id = this.file.run("insert into rooms (shard_group, room) values (?, ?)", [group, room])
    const head: Head = { id, position: -1, epoch, seq, hasTail: 0, endedAtMs: null, isListed: 0 }
    this.heads.set(`${group}/${room}`, head)
    return head
  }

  private list(head: Head, group: string, room: RoomId, { accounts, bytes, wakeAtMs }: StoredListing): void {
    this.file.run("insert or replace into listings values (?, ?, ?, ?, ?)", [head.id, group, room, wakeAtMs, bytes])
    head.isListed = 1
    const key = JSON.stringify(accounts)
    if (head.accounts === key) return
    this.file.run("delete from seats where id = ?", [head.id])
    for (const id of accounts) this.file.run("insert or ignore into seats values (?, ?)", [head.id, digestOf(id)])
    head.accounts = key
  }
}
