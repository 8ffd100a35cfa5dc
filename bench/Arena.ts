/** What the arena template costs with 16 clients: bytes per tick, and the host's CPU relative to the game's `step`. */
import { Command, Options } from "@effect/cli"
import { FileSystem } from "@effect/platform"
import { Effect } from "effect"
import { join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { viewCodec } from "../src/core/client/session/ViewCodec.ts"
import type { AnyGame } from "../src/games/Game.ts"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as ProjectVite from "../src/tools/vite/ProjectVite.ts"
import { writeForNode } from "../src/tools/vite/Rules.ts"
import * as Hosting from "./arena/Hosting.ts"
import * as Players from "./arena/Players.ts"

const clients = 16
const warmUpMs = 12_000
const measuredMs = 20_000

/** Served in place of the game. It measures `step` and the whole process with one clock, and logs both every second. */
const timedGame = `
import { appendFileSync } from "node:fs"
import game from "./game.js"
const cpuMicros = ({ system, user } = process.cpuUsage()) => system + user
let [ticks, stepMicros] = [0, 0]
const step = (state, ...rest) => {
  const before = cpuMicros()
  const next = game.step(state, ...rest)
  const hostMicros = cpuMicros()
  stepMicros += hostMicros - before
  if (++ticks % game.tickRate === 0) {
    const totals = { ticks, stepMicros, hostMicros, ships: Object.keys(game.view(state).ships).length }
    appendFileSync(new URL("totals.jsonl", import.meta.url), JSON.stringify(totals) + "\\n")
  }
  return next
}
export default { ...game, step }
`

type Totals = Readonly<Record<"ticks" | "stepMicros" | "hostMicros" | "ships", number>>

/** Copies the template into a temporary project that uses this clone. */
const project = Effect.gen(function*() {
  const files = yield* FileSystem.FileSystem
  const directory = join(yield* files.makeTempDirectoryScoped({ prefix: "hostless-arena-" }), "arena")
  yield* files.copy(resolve("program/templates/arena"), directory)
  yield* files.makeDirectory(join(directory, "node_modules"))
  yield* files.symlink(resolve("."), join(directory, "node_modules/hostless"))
  yield* files.symlink(resolve("node_modules/effect"), join(directory, "node_modules/effect"))
  yield* files.writeFileString(join(directory, "package.json"), JSON.stringify({ type: "module" }))
  yield* files.remove(join(directory, "vite.config.ts"))
  yield* Effect.promise(async () => {
    const file = join(directory, "game.ts")
    const output = join(directory, "game.js")
    const found = { ...ProjectVite.find(resolve("package.json")), directory }
    await ProjectVite.using(found, (vite, config) => writeForNode(vite, config, file, output, "portable"))
  })
  yield* files.writeFileString(join(directory, "timed.js"), timedGame)
  return directory
}).pipe(Effect.orDie)

const served = Effect.fnUntraced(function*(directory: string, game: AnyGame) {
  const files = yield* FileSystem.FileSystem
  const cluster = yield* BenchCluster.make(1, {
    command: ["serve", "--game", join(directory, "timed.js")],
    isSettled: () => true
  })
  yield* cluster.settle
  const codec = viewCodec(game)
  const traffic = { bytes: 0, inputs: 0 }
  for (let index = 0; index < clients; index++) {
    yield* Players.start(cluster.nodes()[0]!.page, game, codec, index, traffic)
  }
  const look = Effect.map(
    Effect.orDie(files.readFileString(join(directory, "totals.jsonl"))),
    (text) => ({ ...JSON.parse(text.trim().split("\n").at(-1)!) as Totals, ...traffic })
  )
  const from = yield* Effect.delay(look, warmUpMs)
  const to = yield* Effect.delay(look, measuredMs)
  const [stepMicros, hostMicros] = (["stepMicros", "hostMicros"] as const).map((name) =>
    (to[name] - from[name]) / (to.ticks - from.ticks)
  ) as [number, number]
  const ticks = measuredMs / 1_000 * game.tickRate
  return {
    players: to.ships,
    inputs: (to.inputs - from.inputs) / ticks,
    bytesPerClient: (to.bytes - from.bytes) / ticks / clients,
    stepMicros,
    processMicros: hostMicros,
    ratioToStep: hostMicros / stepMicros
  }
}, Effect.scoped)

const study = Effect.gen(function*() {
  const directory = yield* project
  const { default: game }: { readonly default: AnyGame } = yield* Effect.promise(() =>
    import(pathToFileURL(join(directory, "game.js")).href)
  )
  return { server: yield* served(directory, game), withoutSockets: Hosting.measure(game, clients, 20) }
})

const rows = (figures: Readonly<Record<string, number>>): string =>
  Object.entries(figures).map(([name, value]) => `  ${name.padEnd(16)} ${value.toFixed(1)}`).join("\n")

const describe = ({ server, withoutSockets }: Effect.Effect.Success<typeof study>): string =>
  `A server with WebSocket clients, per tick\n${rows(server)}\nThe host's parts, without sockets\n${
    rows(withoutSockets)
  }`

const json = Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))

export const command = Command.make("arena", { json }, (given) =>
  Effect.scoped(study).pipe(
    Effect.flatMap(Figures.printReport(given, describe, ({ server }) => server.players === clients)),
    Effect.catchTag("BenchError", ExitCode.complain)
  )).pipe(Command.withDescription("Bytes per tick and the host's CPU for the arena template with 16 clients."))
