/** A quick smoke test of the built program. */
import { strict as assert } from "node:assert"
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { transformWithOxc } from "vite"
import { test } from "vitest"
import { slow } from "../../setup/slow.ts"
import { relaxed } from "./machine.ts"
import {
  agreed,
  eventually,
  Lan,
  run,
  settled,
  split,
  temporaryDirectory,
  unexpectedOutput,
  untilAll
} from "./nodes.ts"

const root = fileURLToPath(new URL("../../../", import.meta.url))

test("it lists its commands", async () => {
  const { code, stderr, stdout } = await run(["--help"])
  assert.deepEqual({ code, stderr }, { code: 0, stderr: "" })
  assert.match(stdout, /simulate/)
})

slow(test)("it simulates", async () => {
  const { code, stderr, stdout } = await run(["simulate", "--seed", "1", "--nodes", "3", "--duration", "5s"])
  assert.equal(code, 0, stderr)
  assert.match(stdout, /No promise was broken/)
})

test("two nodes play, and one continues when the other is killed", async () => {
  const nodes = await new Lan().startAll(2, { env: { ...relaxed(), GAME_WARM_UP: "1" } })
  const { host, hostStatus, others } = split(nodes, await untilAll("bots at play", nodes, settled))
  const page = await fetch(others[0]!.page)
  assert.equal(page.status, 200)
  host.signal("SIGKILL")
  await untilAll(
    "the other to go on",
    others,
    (status, all) => agreed(status, all) && status.epoch! > hostStatus.epoch! && status.clock > hostStatus.clock
  )
  assert.equal(unexpectedOutput(others[0]!), "")
})

/** A project with the docs' game in it. It imports the whole library, so that the program's own copy cannot serve it. */
const projectOf = async (directory: string): Promise<string> => {
  mkdirSync(join(directory, "node_modules"))
  symlinkSync(root, join(directory, "node_modules", "hostless"))
  symlinkSync(join(root, "node_modules", "effect"), join(directory, "node_modules", "effect"))
  const source = join(root, "docs", "examples", "own-game.ts")
  const file = join(directory, "game.mjs")
  const { code } = await transformWithOxc(readFileSync(source, "utf8"), source)
  writeFileSync(file, `import "hostless/layers"\n${code}`)
  return file
}

test("it plays a user's game with only that project's Effect and library", async () => {
  const directory = temporaryDirectory()
  const loaded = join(directory, "loaded")
  const command = ["play", await projectOf(directory), "--headless", "--bots", "1"]
  const node = await new Lan().start({ command, env: { NODE_V8_COVERAGE: loaded, GAME_WARM_UP: "1" } })
  const { game } = await eventually("its bot to play", async () => {
    const status = await (await node.request("/api/status")).json() as {
      readonly game: string
      readonly players: ReadonlyArray<{ readonly score: number }>
    }
    return (status.players[0]?.score ?? 0) > 10 ? status : null
  })
  assert.equal(game, "taps")
  node.signal("SIGTERM")
  assert.deepEqual([await node.end(), node.stderr], [{ code: 0, signal: null }, ""])
  const { result } = JSON.parse(readFileSync(join(loaded, readdirSync(loaded)[0]!), "utf8")) as {
    readonly result: ReadonlyArray<{ readonly url: string }>
  }
  const names = result.map(({ url }) => url.replace(/.*\/(?=dist\/)/, ""))
  assert.deepEqual(names.filter((name) => /fiberRuntime|[/]effect-/.test(name)), [
    "dist/esm/internal/fiberRuntime.js"
  ])
  assert.deepEqual(names.filter((name) => /LanNode\.js|program[/]main/.test(name)), ["dist/layers/node/LanNode.js"])
})
