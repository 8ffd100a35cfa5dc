import assert from "node:assert/strict"
import { execFile } from "node:child_process"
import { promisify } from "node:util"
import { test } from "vitest"

const heap = new URL("../../program/heap.js", import.meta.url).href

/** The size of the young generation in MiB after a process has allocated about 100 MB, at this rate by its own clock. */
const youngAfter = async (megabytesPerSecond: number, flags: ReadonlyArray<string> = [], NODE_OPTIONS = "") => {
  const script = `import { sizeHeapByLoad } from ${JSON.stringify(heap)}
    import { setImmediate } from "node:timers/promises"
    import { getHeapSpaceStatistics } from "node:v8"
    let nowMs = 0
    performance.now = () => nowMs
    sizeHeapByLoad()
    globalThis.kept = []
    for (let turn = 0; turn < 1_000; turn++) {
      kept[turn % 100] = new Array(12_500).fill(turn)
      nowMs += 100 / ${megabytesPerSecond}
      await setImmediate()
    }
    console.log(String(getHeapSpaceStatistics().find((one) => one.space_name === "new_space").space_size / 2 ** 20))`
  const { stderr, stdout } = await promisify(execFile)(
    process.execPath,
    [...flags, "--input-type=module", "-e", script],
    { env: { ...process.env, NODE_OPTIONS } }
  )
  assert.equal(stderr, "")
  return Number(stdout)
}

test("a server's young generation grows only while it is collected often", async () => {
  const [quiet, busy] = [await youngAfter(2), await youngAfter(30)]
  assert.ok(quiet <= 4 && busy > quiet, `${quiet} MiB and ${busy} MiB`)
})

test("the user's own size for the young generation is respected", async () => {
  assert.ok(await youngAfter(2, ["--max_semi_space_size=8"]) >= 8)
  assert.ok(await youngAfter(2, [], "--max-semi-space-size=8") >= 8)
})

/** Runs a script as a server's process, and returns what it prints. */
const printedBy = async (script: string): Promise<string> => {
  const start = `import { sizeHeapByLoad } from ${JSON.stringify(heap)}
    import { setImmediate, setTimeout } from "node:timers/promises"
    import { getHeapStatistics } from "node:v8"
    sizeHeapByLoad()`
  const args = ["--input-type=module", "-e", `${start}\n${script}`]
  return (await promisify(execFile)(process.execPath, args)).stdout.trim()
}

test("an idle server gives back the garbage of its start", async () => {
  const printed = await printedBy(`let kept = Array.from({ length: 500_000 }, (_, at) => ({ at }))
    kept = kept.filter((_, at) => at % 100 === 0)
    const before = getHeapStatistics().total_physical_size
    for (let left = 60; left > 0 && getHeapStatistics().total_physical_size > before / 2; left--) await setTimeout(100)
    console.log(String(getHeapStatistics().total_physical_size / before), String(kept.length))`)
  assert.ok(Number.parseFloat(printed) <= 0.5, printed)
})

test("a server leaves V8's efficiency mode once it has work", async () => {
  const printed = await printedBy(`const { default: v8 } = await import("node:v8")
    const flags = []
    v8.setFlagsFromString = (flag) => flags.push(flag)
    process.getBuiltinModule("node:module").syncBuiltinESMExports()
    let cpuMs = process.cpuUsage().user / 1_000
    let nowMs = performance.now()
    process.cpuUsage = () => ({ user: cpuMs * 1_000, system: 0 })
    performance.now = () => nowMs
    const hasLeftAfter = async (cores) => {
      for (let turn = 0; turn < 500; turn++) {
        globalThis.kept = new Array(12_500).fill(turn)
        nowMs += 100
        cpuMs += 100 * cores
        await setImmediate()
      }
      return flags.includes("--no-efficiency-mode")
    }
    console.log(JSON.stringify([await hasLeftAfter(0.01), await hasLeftAfter(0.1)]))`)
  assert.equal(printed, "[false,true]")
})
