import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { assert, it } from "vitest"

const root = fileURLToPath(new URL("../../..", import.meta.url))

const bench = (...args: Array<string>) =>
  promisify(execFile)(process.execPath, [`${root}bin/hostless.js`, "bench", "hosted", ...args])

it("measures a storage, another build and the floor under one load", async () => {
  const load = "--rooms 1 --players 2 --warm-up 1 --seconds 3 --json".split(" ")
  const { stdout } = await bench(...load, "--storage", "embedded", "--against", root, "--beside", "ws,floor")
  const { beside } = JSON.parse(stdout)
  assert.deepEqual(beside.slice(1).map(({ name }: { name: string }) => name), ["--storage", "ws", "floor"])
  for (const { latencyMs, name } of beside) assert.isAbove(latencyMs.p50, 0, name)
  const [ws, floor] = beside.slice(2)
  assert.isBelow(floor.messagesPerClientPerSecond, ws.messagesPerClientPerSecond / 2)
})

it("refuses an unknown server with the list of servers", async () => {
  const { stderr } = await bench("--beside", "colyseus,other").catch((error: { stderr: string }) => error)
  assert.match(stderr, /one or more of colyseus, colyseus-20, ws, floor/)
})
