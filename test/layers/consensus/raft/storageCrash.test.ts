/**
 * After a crash, a Raft storage has every acknowledged write plus a prefix of the rest, each write complete. So no node
 * votes twice in a term.
 */
import { strict as assert } from "node:assert"
import { spawn } from "node:child_process"
import { describe, test } from "vitest"
import type { Stored } from "../../../../src/core/raft/Entry.ts"
import { StorageDatabase } from "../../../../src/layers/consensus/raft/StorageDatabase.ts"
import { children } from "../../../setup/children.ts"
import { slow } from "../../../setup/slow.ts"
import { soaked } from "../../../setup/soak.ts"
import { inDirectory } from "./inDirectory.ts"
import { filesAfter, layOut, record, withoutSyncs } from "./recordedDisk.ts"
import { applied, someHistory, statesOf, writeOf } from "./storageModel.ts"

const built = children()
const [child, falling, thread] = [built("storageChild"), built("storageFalling"), built("storageThread")]

const groups = someHistory(soaked(4, 9))
const states = statesOf(groups)

/** The contents after a restart, and again after one more write and restart. */
const found = (directory: string): Stored | null => {
  const one = new StorageDatabase(directory)
  const stored = one.load()
  const write = writeOf(stored, 8)
  one.write([write])
  one.close()
  const two = new StorageDatabase(directory)
  assert.deepEqual(two.load(), applied(stored, write))
  two.close()
  return stored
}

/** `told` is the number of acknowledged groups. One more may have been in progress. */
const check = (directory: string, told: number, where: string): void => {
  const stored = withoutSyncs(() => found(directory))
  const possible = states.slice(told, told + 2)
  assert.ok(
    possible.some((state) => isSame(stored, state)),
    `${where}: ${told} groups were acknowledged, and there is ${JSON.stringify(stored?.hardState)}`
  )
}

const isSame = (a: Stored | null, b: Stored | null): boolean => {
  try {
    assert.deepStrictEqual(a, b)
    return true
  } catch {
    return false
  }
}

/** A seeded random generator. */
const chances = (seed: number): () => number => {
  let state = seed * 2_654_435_761 % 2_147_483_647 || 1
  return () => (state = state * 48_271 % 2_147_483_647) / 2_147_483_647
}

const calls = inDirectory((directory) =>
  record(directory, (tell) => {
    const database = new StorageDatabase(directory)
    groups.forEach((group, i) => {
      database.write(group)
      tell(i + 1)
    })
    database.close()
  })
)

const toldAfter = (count: number): number =>
  calls.slice(0, count).reduce((told, call) => call._tag === "told" ? call.groups : told, 0)

describe("a Raft storage keeps acknowledged writes", () => {
  slow(test)("after a crash at any system call", () => {
    for (let count = 0; count <= calls.length; count++) {
      inDirectory((directory) => {
        layOut(directory, filesAfter(calls, count))
        check(directory, toldAfter(count), `killed after call ${count}`)
      })
    }
  })

  test("after a power failure at any system call", () => {
    for (let count = 0; count <= calls.length; count++) {
      inDirectory((directory) => {
        layOut(directory, filesAfter(calls, count, chances(count + 1)))
        check(directory, toldAfter(count), `power lost after call ${count}`)
      })
    }
  })

  /** Each start takes a while. */
  const few = soaked(1, 2)

  /** Runs a process that crashes as instructed, and returns its output and exit status. */
  const run = (directory: string, fall: string): Promise<{ lines: ReadonlyArray<string>; signal: string | null }> =>
    new Promise((resolve, reject) => {
      const process_ = spawn(
        process.execPath,
        ["--import", falling, child, thread, directory, String(few)],
        { stdio: ["ignore", "pipe", "inherit"], env: { ...process.env, FALL: fall } }
      )
      let said = ""
      process_.stdout.on("data", (data) => said += data)
      process_.on("error", reject)
      process_.on("close", (_, signal) => resolve({ lines: said.trim().split("\n"), signal }))
    })

  const toldIn = (lines: ReadonlyArray<string>): number =>
    lines.reduce((told, line) => line.startsWith("written ") ? Number(line.slice(8)) : told, 0)

  slow(test)("when a real process is killed before or after its syncs", async () => {
    const every = soaked(3, 1)
    let falls = 0
    const next = async (how: string, at: number): Promise<void> => {
      const signal = await inDirectory(async (directory) => {
        const { lines, signal } = await run(directory, `${how} ${at}`)
        check(directory, toldIn(lines), `killed ${how} sync ${at}`)
        return signal
      })
      if (signal !== "SIGKILL") return
      falls += 1
      await next(how, at + every)
    }
    await Promise.all([next("before", 1), next("after", soaked(2, 1))])
    assert.ok(falls * every > 4 * few, `${falls} falls`)
  })

  test("on a full disk, where it reports the error and stops writing", async () => {
    for (const at of [1, 10]) {
      await inDirectory(async (directory) => {
        const { lines } = await run(directory, `full ${at}`)
        assert.ok(lines.includes("refused io") || lines[0] === "refused", lines.join(", "))
        check(directory, toldIn(lines), `full at sync ${at}`)
      })
    }
  })
})
