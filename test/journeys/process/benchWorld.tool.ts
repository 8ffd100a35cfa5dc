import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { assert, it } from "vitest"
import type { Report } from "../../../bench/world/World.ts"

const hostless = fileURLToPath(new URL("../../../bin/hostless.js", import.meta.url))

const bench = (options: string) =>
  promisify(execFile)(process.execPath, [hostless, "bench", "hosted", "--game", "world", ...options.split(" ")])

it("the world's players see the true objects, with and without a range of sight", async () => {
  const { stdout } = await bench("--rows near-2000-8,all-2000-8 --warm-up 3 --seconds 3 --json")
  const [near, all] = (JSON.parse(stdout) as Report).rows.map((row) => row.hostless)
  assert.closeTo(near!.objectsPerView, 100, 80)
  assert.strictEqual(all!.objectsPerView, 2_000)
})

it("an unknown row is refused with the list of rows", async () => {
  const { stderr } = await bench("--rows near-200").catch((error: { stderr: string }) => error)
  assert.match(stderr, /no row "near-200".*near-2000-8/s)
})
