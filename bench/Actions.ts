/** `npm run bench -- actions`: the latency of a move on three servers, beside that of one sync of their disk. */
import { Command, Options } from "@effect/cli"
import { FileSystem } from "@effect/platform"
import { Effect, Option, Random } from "effect"
import { closeSync, fdatasyncSync, openSync, writeSync } from "node:fs"
import { join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { WebSocket } from "ws"
import { connect } from "../src/browser/client/connect.ts"
import type { ContextGame } from "../src/entries/games.ts"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Against from "../src/programs/measure/bench/Against.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as NodeProcess from "../src/programs/measure/bench/NodeProcess.ts"
import type { Status } from "../src/protocol/Status.ts"

const actionsPerRound = 50

const options = {
  against: Against.option,
  storage: OptionChecks.optional(
    Options.text("storage"),
    "URL",
    "measures runners with this PostgreSQL database instead of servers"
  ),
  rounds: OptionChecks.count("rounds", 2, 1_000, 10, `how many turns of ${actionsPerRound} actions each build gets`),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const counter = `
import { game, move, Schema } from "hostless/games"
export default game({
  name: "counter", tickRate: 10, lifetime: { roomMs: 86_400_000 },
  State: Schema.Struct({ count: Schema.Int }),
  setup: () => ({ count: 0 }),
  moves: { add: move(Schema.Int, (state, more) => void (state.count += more)) }
})
`

const temporary = Effect.orDie(
  Effect.flatMap(FileSystem.FileSystem, (files) => files.makeTempDirectoryScoped({ prefix: "hostless-actions-" }))
)

/** Writes the game into a project that uses this build, and returns its file. */
const gameFor = Effect.fnUntraced(function*(program: string) {
  const files = yield* FileSystem.FileSystem
  const directory = yield* temporary
  const root = resolve(program, "../..")
  yield* files.makeDirectory(join(directory, "node_modules"))
  yield* files.symlink(root, join(directory, "node_modules/hostless"))
  yield* files.symlink(join(root, "node_modules/effect"), join(directory, "node_modules/effect"))
  yield* files.writeFileString(join(directory, "game.mjs"), counter)
  return join(directory, "game.mjs")
}, Effect.orDie)

/** The pauses spread the samples over the phases of a tick. */
const timesOf = (task: () => unknown) =>
  Effect.replicateEffect(
    Effect.zipRight(
      Effect.flatMap(Random.nextRange(10, 30), Effect.sleep),
      Effect.promise(async () => {
        const beganMs = performance.now()
        await task()
        return performance.now() - beganMs
      })
    ),
    actionsPerRound
  )

const isReady = (status: Status | null): boolean =>
  status !== null && status.uptimeMs > 8_000 && (status.sharding
    ? status.sharding.isReady && status.sharding.runners.length === 3
    : status.election.voters.length === 3 && status.waitsFor === null)

/** Starts three processes and a player, who uses the host if there is one. Returns the effect that measures a round. */
const start = Effect.fnUntraced(function*({ program }: Against.Build, storage: string | null) {
  const file = yield* gameFor(program)
  const ground = yield* BenchCluster.loopback
  const peers = [0, 1, 2].flatMap((index) => ["--peer", ground.address(index)])
  const mode = storage === null ? ["--election", "raft", ...BenchCluster.invited, ...peers] : ["--storage", storage]
  const cluster = yield* BenchCluster.make(3, {
    program,
    ground,
    // Six processes share this machine, and none of them fails over.
    env: {
      GAME_WARM_UP: "0",
      HOSTLESS_SUSPECT_AFTER_MS: "1500",
      HOSTLESS_STALL_MS: "1500",
      HOSTLESS_STALLED_AFTER_MS: "6000"
    },
    command: ["serve", "--game", file, "--log-level", "error", ...mode],
    more: (index, directory) => storage === null ? ["--data-dir", join(directory, `${index}`)] : []
  })
  const all = yield* NodeProcess.until(
    Effect.map(cluster.look, (statuses) => statuses.every(isReady) ? statuses : null),
    "the cluster to settle",
    { everyMs: 250, timeoutMs: 90_000 }
  )
  const { page } = cluster.nodes()[Math.max(0, all.findIndex((status) => status!.role === "host"))]!
  const room = yield* Effect.acquireRelease(
    Effect.promise(async () => {
      const { default: game }: { default: ContextGame } = await import(pathToFileURL(file).href)
      return connect({ game, url: page, name: "Ada", room: "table", WebSocket: WebSocket as never })
    }),
    (open) => Effect.sync(() => open.close())
  )
  const round = timesOf(() => room.moves["add"]!(1))
  return yield* Effect.as(round, { round })
})

const diskTimes = (path: string) =>
  Effect.acquireUseRelease(
    Effect.sync(() => openSync(path, "a")),
    (file) =>
      timesOf(() => {
        writeSync(file, new Uint8Array(64))
        fdatasyncSync(file)
      }),
    (file) => Effect.sync(() => closeSync(file))
  )

const run = Effect.fnUntraced(function*({ against, rounds, storage }: Command.Command.ParseConfig<typeof options>) {
  const builds = yield* Against.builds(against)
  const players = yield* Effect.forEach(
    builds,
    (build) => start(build, Option.getOrNull(storage))
  )
  const [own, other] = yield* Against.interleave(builds, rounds, (build) => players[builds.indexOf(build)]!.round)
  return {
    actionMs: Figures.distribution(own!.flat()),
    against: other && Against.compare(builds[1]!.name, own!, other),
    syncMs: Figures.distribution(yield* diskTimes(join(yield* temporary, "probe")))
  }
})

const describe = ({ actionMs, against, syncMs }: Effect.Effect.Success<ReturnType<typeof run>>): string =>
  Figures.table([
    Figures.titles("ms from send to its result"),
    Figures.row("this build", actionMs),
    ...against === undefined ? [] : Against.rows(against),
    Figures.row("one sync of the disk in TMPDIR", syncMs)
  ])

export const command = Command.make("actions", options, (given) =>
  Effect.scoped(run(given)).pipe(
    Effect.flatMap(Figures.printReport(given, describe, () => true)),
    Effect.catchAll(ExitCode.complain)
  )).pipe(Command.withDescription("Measures a move's latency on three servers, beside one sync of the disk."))
