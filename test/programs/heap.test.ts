import assert from "node:assert/strict"
import { execFile } from "node:child_process"
import { promisify } from "node:util"
import { test } from "vitest"

const heap = new URL("../../program/heap.js", import.meta.url).href

/** The size of the young generation in MiB after a process has allocated about 100 MB, at this rate by its own clock. */
const youngAfter = async (megabytesPerSecond: number, flags: ReadonlyArray<string> = [], NODE_OPTIONS = "") => {
  const script = `import { sizeHeapByLoad } from ${JSON.stringify(heap)}
    import { setImmediate, setTimeout } from "node:timers/promises"
    import { getHeapSpaceStatistics } from "node:v8"
    let nowMs = 0
    performance.now = () => nowMs
    sizeHeapByLoad()
    await setTimeout(500)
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
