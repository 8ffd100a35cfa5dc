/** What a stored server loads on its way to the first move. `bench/start` measures its time and memory. */
import { cpSync, existsSync, readFileSync } from "node:fs"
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

const reporter = `process.on("exit", () => {
  if (!require("node:worker_threads").isMainThread) return
  const loaded = [...Object.keys(require.cache), ...process.moduleLoadList]
  require("node:fs").writeFileSync(__dirname + "/loaded.json", JSON.stringify(loaded))
})`

/** Runs a built file. `stop` returns the source files of the program's chunks that it has loaded, and Node's own modules. */
const start = async (text: string) => {
  const project = projectWith({ "main.mjs": BuiltServer.format({ rules: text, server: null }), "report.cjs": reporter })
  const app = temporaryDirectory()
  cpSync("program/templates/blank/index.html", join(app, "index.html"))
  const lan = new Lan()
  const args = ["--data-dir", join(project, "data"), "--ip", lan.nextAddress(), "--http-port", "0", "--app", app]
  const server = new Run(args, { GAME_KEY: key }, [node, "-r", join(project, "report.cjs"), join(project, "main.mjs")])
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
  const { stop, url } = await start(rules)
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

test.each([
  `import { Pong } from "hostless/games"\nexport default Pong`,
  `import * as all from "hostless/games"\nexport default all.games.pong`,
  `export { Pong as default } from "hostless/games"`
])("rules that import a built-in game get the program's copy: %j", async (text) => {
  const { stop } = await start(text)
  assert.isTrue((await stop()).some((path) => path.endsWith("src/showcase/games/pong/Pong.ts")))
})
