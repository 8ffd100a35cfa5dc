/** What the arena template costs with 16 clients: bytes per tick, and the host's CPU relative to the game's `step`. */
import { Command, Options } from "@effect/cli"
import { FileSystem } from "@effect/platform"
import { Effect } from "effect"
import { join } from "node:path"
import { viewCodec } from "../src/core/client/session/ViewCodec.ts"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as Hosting from "./arena/Hosting.ts"
import * as Players from "./arena/Players.ts"
import * as Template from "./arena/Template.ts"

const clients = 16
const warmUpMs = 12_000
const measuredMs = 20_000

/** Served in place of the game. It measures `step` and the whole process with one clock, and logs both every second. */
const timedGame = `
import { appendFileSync } from "node:fs"
import { game, withoutDraft } from "hostless/games"
import definition from "./game.js"
const cpuMicros = ({ system, user } = process.cpuUsage()) => system + user
let [ticks, stepMicros] = [0, 0]
const step = (state, ...rest) => {
  const before = cpuMicros()
  const next = definition.step(state, ...rest)
  const hostMicros = cpuMicros()
  stepMicros += hostMicros - before
  if (++ticks % definition.tickRate === 0) {
    const totals = { ticks, stepMicros, hostMicros, ships: Object.keys(state.ships).length }
    appendFileSync(new URL("totals.jsonl", import.meta.url), JSON.stringify(totals) + "\\n")
  }
  return next
}
export default game({ ...definition, step: withoutDraft(step) })
`

type Totals = Readonly<Record<"ticks" | "stepMicros" | "hostMicros" | "ships", number>>

const served = Effect.fnUntraced(function*(directory: string, definition: Template.Definition) {
  const files = yield* FileSystem.FileSystem
  const game = Template.gameOf(definition)
  yield* Effect.orDie(files.writeFileString(join(directory, "timed.js"), timedGame))
  const cluster = yield* BenchCluster.make(1, {
    command: ["serve", "--game", join(directory, "timed.js"), "--private", "--election", "bully"],
    isSettled: () => true
  })
  yield* cluster.settle
  const codec = viewCodec(game)
  const traffic = { bytes: 0, inputs: 0 }
  for (let index = 0; index < clients; index++) {
    yield* Players.start(cluster.nodes()[0]!.page, definition, codec, index, traffic)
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
  const { definition, directory } = yield* Template.load
  return { server: yield* served(directory, definition), withoutSockets: Hosting.measure(definition, clients, 20) }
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
