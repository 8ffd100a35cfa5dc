/** The calls of `hostless backup` and `hostless restore`, through the last node. */
import { assert } from "vitest"
import type { RequestOf } from "../../../src/protocol/BackupCalls.ts"
import type { Running } from "../harness/Running.ts"

export const operate = (running: Running) => (name, request: object) =>
  running.servers.operate(running.nodes.at(-1)!, name, request as never)

/** Begins a backup. `rooms` reads it, and `end` closes its snapshot. */
export const beginBackup = async (running: Running) => {
  const ask = operate(running)
  const { origins, snapshot } = await ask("backup-begin", {})
  const rooms = async (): Promise<ReadonlyArray<string>> => {
    const lines: Array<string> = []
    let after = null
    do {
      const { page } = await ask("backup", { snapshot, store: "rooms", after, purpose: "backup" })
      if (typeof page === "string") throw new Error(page)
      assert.deepEqual(page.unreadable, [])
      lines.push(...page.lines)
      after = page.next
    } while (after !== null)
    return lines
  }
  return { origins: origins as ReadonlyArray<string>, rooms, end: () => ask("backup-end", { snapshot }) }
}

/** The rooms that `hostless backup` saves. */
export const backUp = async (running: Running): Promise<ReadonlyArray<string>> => {
  const { end, rooms } = await beginBackup(running)
  return rooms().finally(end)
}

export const beginRestore = (
  running: Running,
  sample: ReadonlyArray<string>,
  changes: Partial<RequestOf<"restore-begin">> = {}
): Promise<string> => {
  const request = {
    backup: "0".repeat(32),
    game: "ledger",
    version: 1,
    rooms: sample.length,
    players: 0,
    signIns: [],
    sample,
    continues: false
  }
  return operate(running)("restore-begin", { ...request, ...changes }).then(() => "fits", ({ reason }) => reason)
}

/** The result of each line, by its room. */
export const restore = async (running: Running, lines: ReadonlyArray<string>): Promise<Record<string, string>> => {
  const { others, restored } = await operate(running)("restore", { store: "rooms", lines })
  assert.equal(restored + others.length, lines.length)
  return Object.fromEntries([
    ...lines.map((line) => [JSON.parse(line).id, "restored"]),
    ...others.map(({ id, result }) => [id, result])
  ])
}
