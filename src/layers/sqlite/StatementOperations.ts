/** The requests that a thread answers for a file whose callers write their own SQL: replays, and a dev server's players. */
import { mkdirSync } from "node:fs"
import { dirname } from "node:path"
import type { SqlRows, Statement } from "../../core/storage/Sql.ts"
import { createEmpty, SqliteConnection } from "./SqliteConnection.ts"

export type Operations = ReturnType<typeof open>["operations"]

/** Creates a missing file. `setup` holds the pragmas, and creates the tables that are missing. */
export const open = (path: string, isShared: boolean, setup: string) => {
  mkdirSync(dirname(path), { recursive: true })
  createEmpty(path)
  const file = new SqliteConnection(path, isShared ? "shared" : "exclusive")
  try {
    file.prepare(setup)
  } catch (error) {
    file.close()
    throw error
  }
  const read = ({ parts, values }: Statement): SqlRows => file.all(parts.join("?"), values)

  const operations = {
    read,
    /** One transaction. Returns the rows of its last statement. */
    write: (statements: ReadonlyArray<Statement>): SqlRows => file.transaction(() => statements.map(read).at(-1) ?? []),
    emptyLog: (): void => file.emptyLog(),
    close: (): void => file.close()
  }
  const maintain = (): void => {
    // Any statement may be large, because deleting rewrites the pages that it frees.
    if (file.isCheckpointDue(Infinity)) file.checkpoint()
  }
  return { operations, maintain }
}
