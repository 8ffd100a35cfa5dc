/** What a stored server loads on its way to the first move. `bench/start` measures its time and memory. */
import { execFileSync } from "node:child_process"
import { cpSync, existsSync, readdirSync, readFileSync, statSync } from "node:fs"
import { join } from "node:path"
import { assert, onTestFinished, test } from "vitest"
import { connect } from "../../../src/browser/client/index.ts"
import { game, move, Schema } from "../../../src/entries/games.ts"
import * as BuiltServer from "../../../src/tools/vite/BuiltServer.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, Lan, node, Run, temporaryDirectory } from "./nodes.ts"

const key = "0123456789abcdef0123456789abcdef"

const counter = game({
  name: "counter",
  State: Schema.Struct({ count: Schema.Int }),
  setup: () => ({ count: 0 }),
  moves: { add: move(Schema.Int, (state, amount) => void (state.count += amount)) }
})

const rules = `import { game, move, Schema } from "hostless/games"
export default game({
  name: "counter",
  State: Schema.Struct({ count: Schema.Int }),
  setup: () => ({ count: 0 }),
  moves: { add: move(Schema.Int, (state, amount) => void (state.count += amount)) }
})`

const reporter = `const files = []
require("node:module").registerHooks({
  load: (url, context, next) => {
    if (url.startsWith("file:")) files.push(require("node:url").fileURLToPath(url))
    return next(url, context)
  }
})
process.on("exit", () => {
  if (!require("node:worker_threads").isMainThread) return
  require("node:fs").writeFileSync(__dirname + "/loaded.json", JSON.stringify([...files, ...process.moduleLoadList]))
})`

const built = (text: string): string =>
  projectWith({ "main.mjs": BuiltServer.format({ rules: text, server: null }), "report.cjs": reporter })

/** Runs a built file. `stop` returns the source files of the program's chunks that it has loaded, and Node's own modules. */
const start = async (project: string, env: Record<string, string> = {}) => {
  const app = temporaryDirectory()
  cpSync("program/templates/blank/index.html", join(app, "index.html"))
  const lan = new Lan()
  const args = ["--data-dir", join(project, "data"), "--ip", lan.nextAddress(), "--http-port", "0", "--app", app]
  const server = new Run(args, { GAME_KEY: key, ...env }, [
    node,
    "-r",
    join(project, "report.cjs"),
    join(project, "main.mjs")
  ])
  const url = await eventually("the address", async () => /http:\/\/[\d.:]+/.exec(server.stdout)?.[0] ?? null)
  const stop = async (): Promise<ReadonlyArray<string>> => {
    server.signal("SIGTERM")
    await server.ended
    const files: ReadonlyArray<string> = JSON.parse(readFileSync(join(project, "loaded.json"), "utf8"))
    return files.filter((file) => /dist.program./.test(file) && existsSync(`${file}.map`))
      .flatMap((file) => JSON.parse(readFileSync(`${file}.map`, "utf8")).sources)
      .concat(files.filter((file) => file.startsWith("NativeModule ")))
  }
  return { url, stop }
}

const unused = {
  "built-in games": /src\/showcase\//,
  "peers' nodes": /src\/layers\/(?:node\/LanNode|consensus\/(?:election|raft)\/\w+Driver|host\/ticking\/TickLoop)/,
  "peers' journals": /src\/layers\/storage\/journal\/Journal/,
  "committed games": /src\/layers\/host\/committed\/RoomsMachine/,
  "brokers": /src\/layers\/network\/broker\/\w+Driver/,
  "PostgreSQL": /PostgresStatements|node_modules\/pg\//,
  "OpenTelemetry": /@effect\/opentelemetry/,
  "the simulator": /src\/tools\/simulation|node_modules\/fast-check/,
  "TLS": /^NativeModule (?:tls|https)$/,
  "the HTML parser": /node_modules\/parse5/,
  "tables of legacy encodings": /@exodus\/bytes\/.*(?:multi|single)-byte/
}

test("a built server takes a move without loading the machinery of other servers and commands", async () => {
  const { stop, url } = await start(built(rules))
  const room = await connect({ game: counter, url, key, room: "first" })
  onTestFinished(() => room.close())
  await room.moves.add(2)
  assert.include(await (await fetch(url)).text(), "<head><meta name=\"hostless-node\"")
  await eventually("the count", async () => room.view?.count === 2 || null)

  const sources = await stop()
  assert.isTrue(sources.some((path) => path.endsWith("src/layers/server/RunnerEngine.ts")))
  const loaded = Object.entries(unused).filter(([, pattern]) => sources.some((path) => pattern.test(path)))
  assert.deepEqual(loaded.map(([name]) => name), [])
})

/** The size of each file in a compile cache, by its name and inode. Node replaces a file whose code V8 has rejected. */
const entriesOf = (cache: string): Map<string, number> =>
  new Map(
    readdirSync(cache, { recursive: true, withFileTypes: true }).filter((one) => one.isFile()).map((one) => {
      const { ino, size } = statSync(join(one.parentPath, one.name))
      return [`${one.name} ${ino}`, size]
    })
  )

test("--help fills the compile cache with nearly all the code that a built server loads", async () => {
  const project = built(rules)
  const cache = temporaryDirectory()
  const env = { NODE_COMPILE_CACHE: cache, NODE_COMPILE_CACHE_PORTABLE: "1" }
  execFileSync(node, [join(project, "main.mjs"), "--help"], { env })
  const filled = entriesOf(cache)
  await (await start(project, env)).stop()

  const bytes = { reused: 0, compiled: 0 }
  for (const [entry, size] of entriesOf(cache)) bytes[filled.has(entry) ? "reused" : "compiled"] += size
  assert.isBelow(bytes.compiled, bytes.reused / 5, JSON.stringify(bytes))
})

test.each([
  `import { Pong } from "hostless/games"\nexport default Pong`,
  `import * as all from "hostless/games"\nexport default all.games.pong`,
  `export { Pong as default } from "hostless/games"`
])("rules that import a built-in game get the program's copy: %j", async (text) => {
  const { stop } = await start(built(text))
  assert.isTrue((await stop()).some((path) => path.endsWith("src/showcase/games/pong/Pong.ts")))
})
