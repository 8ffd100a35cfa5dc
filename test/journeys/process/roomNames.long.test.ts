/** A room whose name is not ASCII, from the command line to the disk and back. */
import { strict as assert } from "node:assert"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { eventually, Lan, run, temporaryDirectory, untilAll } from "./nodes.ts"

const [typed, room] = ["Класс 7/教室 🎉", "класс-7／教室-🎉"]

test("a room named in another script is played, stored under ~, exported and restored", async () => {
  const lan = new Lan()
  const env = { HOME: temporaryDirectory() }
  const serve = () => lan.start({ command: ["serve", "--game", "Gather", "--data-dir=~/data"], env })
  const server = await serve()
  const player = lan.join({ args: ["--room", typed, "--ui", "Bot"] })
  await untilAll("play", [server], ({ rooms }) => rooms.some((one) => one.room === room && one.clock > 60))
  const out = join(env.HOME, "match.hostless-replay")
  await eventually("an export", async () => {
    const { code } = await run(["replay", "export", typed.toUpperCase(), "--data-dir", "~/data", "--out", out], env)
    return code === 0 || null
  }, { timeoutMs: 120_000, everyMs: 2_000 })
  assert.match((await run(["replay", "verify", out])).stdout, /^OK: /)
  assert.ok((await run(["replay", "show", out])).stdout.includes(`in room ${room}`))
  await server.kill()
  await player.kill()
  await untilAll(
    "the stored room",
    [await serve()],
    ({ rooms }) => rooms.some((one) => one.room === room && one.clock > 60)
  )
  assert.ok(existsSync(join(env.HOME, "data", "identity.json")))
})
