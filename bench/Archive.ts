/** `npm run bench -- archive`: a server's CPU time to start and to list an account's rooms, with few and many asleep. */
import { Command, Options } from "@effect/cli"
import { FileSystem } from "@effect/platform"
import { Effect, Option } from "effect"
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { WebSocket } from "ws"
import { listOwnRooms } from "../src/browser/client/listOwnRooms.ts"
import { SleeperIndex } from "../src/core/storage/sleep/SleeperIndex.ts"
import type { AnyGame } from "../src/games/Game.ts"
import { diskAt } from "../src/layers/peer/journal/JournalFiles.ts"
import { IndexFiles } from "../src/layers/peer/sleeping/IndexFiles.ts"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Against from "../src/programs/measure/bench/Against.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as NodeProcess from "../src/programs/measure/bench/NodeProcess.ts"
import { annsRooms, sleepers } from "./archive/Sleepers.ts"
import { spentMs } from "./SideBySide.ts"

const few = 100
const listsPerRound = 50

const options = {
  rooms: OptionChecks.count("rooms", few, 100_000, 100_000, `how many sleeping rooms to compare with ${few}`),
  rounds: OptionChecks.count("rounds", 1, 100, 5, "how many times to start each server"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const sources = {
  "server.mjs": "export default { onAuth: ({ token }) => ({ id: token }) }",
  "game.mjs": `
import { game, Schema } from "hostless/games"
export default game({
  name: "idle", tickRate: 1, players: { max: 2 }, lifetime: { roomMs: 86_400_000 },
  State: Schema.Struct({ board: Schema.String }),
  setup: () => ({ board: ".".repeat(64) })
})`
}

const makeProject = Effect.gen(function*() {
  const { program } = (yield* Against.builds(Option.none()))[0]!
  const files = yield* FileSystem.FileSystem
  const directory = yield* Effect.orDie(files.makeTempDirectoryScoped({ prefix: "hostless-archive-" }))
  mkdirSync(join(directory, "node_modules"))
  symlinkSync(resolve(program, "../.."), join(directory, "node_modules/hostless"))
  symlinkSync(resolve(program, "../../node_modules/effect"), join(directory, "node_modules/effect"))
  for (const [name, text] of Object.entries(sources)) writeFileSync(join(directory, name), text)
  const game: AnyGame = (yield* Effect.promise(() => import(pathToFileURL(join(directory, "game.mjs")).href))).default
  return { directory, game, program, ground: yield* BenchCluster.loopback }
})
type Project = Effect.Effect.Success<typeof makeProject>

/** Writes the files and their index, as a server leaves them. */
const fill = Effect.fnUntraced(function*({ directory, game }: Project, count: number) {
  const place = join(directory, `${count}`, "sleeping", game.name)
  const index = new SleeperIndex(game.version)
  mkdirSync(place, { recursive: true, mode: 0o700 })
  const segments = new IndexFiles(yield* diskAt(place), index)
  for (const { bytes, name, sleeper } of sleepers(game, count, Date.now())) {
    writeFileSync(join(place, name), bytes)
    index.set(sleeper, name)
    segments.changed(sleeper.room, false)
  }
  yield* Effect.orDie(segments.save)
})

/** The start counts until the first list has arrived. The server is then killed. */
const measure = Effect.fnUntraced(function*({ directory, game, ground, program }: Project, count: number) {
  const { child, page } = yield* NodeProcess.start({
    index: 0,
    ground,
    program,
    cluster: "bench-archive",
    discoveryPort: 47_391,
    botLog: "",
    env: { GAME_WARM_UP: "0" },
    command: ["serve", "--game", join(directory, "game.mjs"), "--server", join(directory, "server.mjs")],
    more: ["--private", "--election", "bully", "--data-dir", join(directory, `${count}`), "--log-level", "error"]
  })
  const list = Effect.filterOrDieMessage(
    Effect.promise(() => listOwnRooms({ game, url: page, token: "ann", WebSocket: WebSocket as never })),
    ({ length }) => length === annsRooms,
    "The list of rooms is incomplete."
  )
  yield* list
  const startMs = spentMs(child.pid!)
  yield* Effect.replicateEffect(list, listsPerRound)
  return { count, startMs, listMs: (spentMs(child.pid!) - startMs) / listsPerRound }
}, Effect.scoped)

const run = Effect.fnUntraced(function*({ rooms, rounds }: Command.Command.ParseConfig<typeof options>) {
  const project = yield* makeProject
  yield* Effect.forEach([few, rooms], (count) => fill(project, count))
  const round = Effect.forEach([few, rooms], (count) => measure(project, count))
  // The first round creates the journals and fills the caches.
  const samples = (yield* Effect.replicateEffect(round, rounds + 1)).slice(1).flat()
  const compare = (figure: "listMs" | "startMs") => {
    const median = (count: number): number =>
      Figures.distribution(samples.filter((one) => one.count === count).map((one) => one[figure])).p50!
    return { fewMs: median(few), manyMs: median(rooms), ratio: Number((median(rooms) / median(few)).toFixed(2)) }
  }
  return { rooms, start: compare("startMs"), list: compare("listMs") }
})

const describe = ({ list, rooms, start }: Effect.Effect.Success<ReturnType<typeof run>>): string =>
  Figures.table([
    ["ms of the server's CPU time", `${few} rooms`, `${rooms} rooms`, "ratio"],
    ["start-up", ...Object.values(start).map(String)],
    [`listOwnRooms, ${annsRooms} results`, ...Object.values(list).map(String)]
  ])

export const command = Command.make("archive", options, (given) =>
  Effect.scoped(run(given)).pipe(
    Effect.flatMap(Figures.printReport(given, describe, () => true)),
    Effect.catchAll(ExitCode.complain)
  )).pipe(Command.withDescription("Measures start-up and listing with many sleeping rooms. Needs Linux."))
