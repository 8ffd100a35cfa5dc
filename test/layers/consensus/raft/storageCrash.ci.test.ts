/**
 * After a crash, a Raft storage has every acknowledged write plus a prefix of the rest, each write complete. So no node
 * votes twice in a term.
 */
import { strict as assert } from "node:assert"
import { execFileSync, spawn } from "node:child_process"
import { readdirSync, readFileSync, realpathSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, inject, test } from "vitest"
import type { Stored } from "../../../../src/core/raft/Entry.ts"
import { StorageDatabase } from "../../../../src/layers/consensus/storage/StorageDatabase.ts"
import { children } from "../../../setup/children.ts"
import { slow } from "../../../setup/slow.ts"
import { soaked } from "../../../setup/soak.ts"
import { inDirectory } from "./inDirectory.ts"
import { type Call, callsIn, filesAfter, layOut } from "./recordedDisk.ts"
import { applied, someHistory, statesOf, writeOf } from "./storageModel.ts"

const child = children()("storageChild")
const library = join(inject("scratch"), "recordedDisk.so")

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
  const stored = found(directory)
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

/** Runs a process on `recordedDisk.c`, and returns its output and exit status. */
const run = (
  directory: string,
  count: number,
  env: Readonly<Record<string, string>>
): Promise<{ lines: ReadonlyArray<string>; signal: string | null }> =>
  new Promise((resolve, reject) => {
    const real = realpathSync(directory)
    const writer = spawn(process.execPath, [child, real, String(count)], {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...process.env, ...env, LD_PRELOAD: library, RECORDED_DISK: real }
    })
    let said = ""
    writer.stdout.on("data", (data) => said += data)
    writer.on("error", reject)
    writer.on("close", (_, signal) => resolve({ lines: said.trim().split("\n"), signal }))
  })

let calls: ReadonlyArray<Call> = []
beforeAll(() =>
  inDirectory(async (directory) => {
    execFileSync("gcc", ["-shared", "-fPIC", "-o", library, join(import.meta.dirname, "recordedDisk.c")])
    const recording = join(inject("scratch"), "recordedCalls.txt")
    await run(directory, groups.length, { RECORDED_CALLS: recording })
    calls = callsIn(readFileSync(recording, "utf8"))
    assert.equal(toldAfter(calls.length), groups.length)
    // No call has escaped the recording.
    const files = new Map(readdirSync(directory).map((name) => [name, readFileSync(join(directory, name))]))
    assert.deepEqual(filesAfter(calls, calls.length), files)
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

  const toldIn = (lines: ReadonlyArray<string>): number =>
    lines.reduce((told, line) => line.startsWith("written ") ? Number(line.slice(8)) : told, 0)

  slow(test)("when a real process is killed before or after its syncs", async () => {
    const every = soaked(3, 1)
    let falls = 0
    const next = async (how: string, at: number): Promise<void> => {
      const signal = await inDirectory(async (directory) => {
        const { lines, signal } = await run(directory, few, { FALL: `${how} ${at}` })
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
        const { lines } = await run(directory, few, { FALL: `full ${at}` })
        assert.ok(/^(?:refused io|unwritten \d+)$/.test(lines.at(-1)!), lines.join(", "))
        check(directory, toldIn(lines), `full at sync ${at}`)
      })
    }
  })
})
