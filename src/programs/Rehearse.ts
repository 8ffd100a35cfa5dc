/** `hostless rehearse`: tries new rules on the stored rooms. It only reads, so their servers can keep running. */
import { Command, Options } from "@effect/cli"
import { Clock, Effect, Option } from "effect"
import { existsSync } from "node:fs"
import { join } from "node:path"
import type { AnyGame } from "../games/Game.ts"
import { expandHome } from "../layers/identity/UserPath.ts"
import * as JournalFiles from "../layers/journal/JournalFiles.ts"
import * as RuleTimeouts from "../layers/node/RuleTimeouts.ts"
import { Told } from "../services/Told.ts"
import * as ClusterOptions from "./cluster/ClusterOptions.ts"
import type { StoredState } from "./cluster/StoredStates.ts"
import * as ExitCode from "./ExitCode.ts"
import * as Figures from "./Figures.ts"
import * as NodeOptions from "./NodeOptions.ts"
import * as OptionChecks from "./OptionChecks.ts"
import { describe, failed, type Judge, judgeOf, type Result } from "./rehearsal/Report.ts"
import * as TickingRooms from "./rehearsal/TickingRooms.ts"
import { gameOf } from "./replay/Files.ts"

class RehearsalError extends Told<RehearsalError>()("RehearsalError", {}) {}

const options = {
  game: Options.text("game").pipe(
    Options.withPseudoName("FILE"),
    Options.withDescription("the rules that you are about to deploy, such as ./game.js")
  ),
  dataDir: OptionChecks.optional(
    Options.text("data-dir"),
    "DIR",
    "the data directory of a server, or of a voting runner"
  ),
  storage: ClusterOptions.storage("without --data-dir, the runners' database, as postgres://… (or GAME_STORAGE)"),
  cluster: NodeOptions.cluster,
  json: Options.boolean("json").pipe(Options.withDescription("prints the result of every room as JSON"))
}

const runners = Effect.promise(() => import("./cluster/StoredStates.ts"))

const judgeAll = (rooms: ReadonlyArray<StoredState> | null, judge: Judge): ReadonlyArray<Result> =>
  (rooms ?? []).map((one) => "state" in one ? judge(one.state) : failed(one.room, one.problem))

const ofTicking = Effect.fnUntraced(function*(directory: string, game: AnyGame, judge: Judge) {
  const journal = yield* JournalFiles.diskAt(join(JournalFiles.within(directory), game.name))
  const sleeping = yield* JournalFiles.diskAt(join(directory, "sleeping", game.name))
  return yield* TickingRooms.rehearse({ journal, sleeping }, game, existsSync(join(directory, "election")), judge)
}, Effect.scoped)

const ofCommitted = Effect.fnUntraced(function*(directory: string, game: AnyGame, judge: Judge) {
  const { read } = yield* Effect.promise(() => import("../layers/committed/StoredRooms.ts"))
  const { rooms = [], unreadable = [] } = (yield* read(join(directory, "raft"), game)) ?? {}
  return [
    ...rooms.filter(({ ended }) => !ended).map(judge),
    ...unreadable.map((room) => failed(room, "its state cannot be decoded"))
  ]
})

const inDirectory = Effect.fnUntraced(function*(directory: string, game: AnyGame, cluster: string, judge: Judge) {
  if (!existsSync(directory)) return yield* new RehearsalError({ detail: `${directory} does not exist.` })
  const own = game.ordering === "committed"
    ? yield* ofCommitted(directory, game, judge)
    : yield* ofTicking(directory, game, judge)
  return [...own, ...judgeAll(yield* (yield* runners).inDirectory(directory, game, cluster), judge)]
})

export const command = Command.make("rehearse", options, (given) =>
  Effect.gen(function*() {
    const [{ cluster }, dataDir, storage] = [given, Option.getOrNull(given.dataDir), Option.getOrNull(given.storage)]
    const url = storage !== null && "url" in storage ? storage.url : null
    if (dataDir === null && url === null) {
      return yield* new RehearsalError({
        detail: "Give --data-dir DIR or --storage postgres://…. With Raft storage, give the --data-dir of a voter."
      })
    }
    const game = yield* gameOf(given.game)
    const judge = judgeOf(game, yield* Clock.currentTimeMillis)
    const rooms = dataDir === null
      ? judgeAll(yield* (yield* runners).inDatabase(url!, game, cluster), judge)
      : yield* inDirectory(expandHome(dataDir), game, cluster, judge)
    if (rooms.length === 0) {
      return yield* new RehearsalError({
        detail:
          `${dataDir ?? "The database"} holds no room that version ${game.version} of ${game.name} would continue. `
          + "Check the location and the game's migrations, and for runners also --cluster."
      })
    }
    const isSound = () => rooms.every(({ outcome }) => outcome !== "failed")
    yield* Figures.printReport(given, () => describe(game, rooms), isSound)({ rooms })
  }).pipe(Effect.provide(RuleTimeouts.layer), Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Tries new rules on the stored rooms without writing, and lists those that would fail.")
  )
