/** The open snapshots of the embedded storage's file. No checkpoint can run beside one, so the write-ahead log grows meanwhile. */
import { statSync } from "node:fs"
import type { SqlRows, Statement } from "../../../../core/storage/Sql.ts"
import type { RoomId } from "../../../../protocol/Ids.ts"
import { snapshotPage } from "../../../../protocol/JournalLimits.ts"
import type { SnapshotJournal } from "../../../../services/cluster/ClusterStorage.ts"
import { problemOf, Refusal } from "../../../sqlite/SqliteErrors.ts"
import type { Snapshot, SqliteFile } from "./SqliteFile.ts"
import { groupsIn, journalIn } from "./SqliteTables.ts"

const logBytesMax = 2 ** 30

export class SqliteSnapshots {
  private readonly all = new Map<number, Snapshot>()
  private lastId = 0
  /** Why the snapshots were last closed early. */
  private problem = ""

  constructor(private readonly file: SqliteFile) {}

  open(): number {
    this.all.set(++this.lastId, this.file.openSnapshot())
    return this.lastId
  }

  close(id: number): void {
    this.all.get(id)?.close()
    this.all.delete(id)
  }

  /** Moves come before backups. `cause` completes the sentence "The snapshot was closed, because". */
  closeAll(cause: string): void {
    for (const id of this.all.keys()) this.close(id)
    this.problem = `The snapshot was closed, because ${cause}.`
  }

  closeIfLogIsLarge(): void {
    if (this.all.size > 0 && statSync(`${this.file.path}-wal`).size > logBytesMax) {
      this.closeAll("the server has written 1 GiB since it was taken")
    }
  }

  /** See `StorageSnapshot`. One damaged room does not hide the others. */
  journals(id: number, after: string): ReadonlyArray<SnapshotJournal> {
    const snapshot = this.get(id)
    const found = groupsIn(snapshot).flatMap((group) =>
      snapshot.all<{ room: RoomId }>(
        "select room from rooms where shard_group = ? and room > ? order by room limit ?",
        [group, after, snapshotPage.names]
      ).map(({ room }) => ({ group, room, order: Buffer.from(room) }))
    )
    const page: Array<SnapshotJournal> = []
    let names = 0
    let bytes = 0
    // SQLite orders texts by their bytes.
    for (const { group, room } of found.sort((a, b) => a.order.compare(b.order))) {
      if (room !== page.at(-1)?.room && (++names > snapshotPage.names || bytes >= snapshotPage.bytes)) break
      try {
        const rows = journalIn(snapshot, this.file.path, group, room)
        bytes += rows.reduce((sum, row) => sum + row.bytes.length, 0)
        page.push({ group, room, rows: rows.length > 0 ? rows : "The room's rows are missing." })
      } catch (error) {
        page.push({ group, room, rows: problemOf(this.file.path, error) })
      }
    }
    return page
  }

  query(id: number, { parts, values }: Statement): SqlRows {
    return this.get(id).all(parts.join("?"), values)
  }

  private get(id: number): Snapshot {
    const snapshot = this.all.get(id)
    if (snapshot === undefined) throw new Refusal(this.problem)
    return snapshot
  }
}
