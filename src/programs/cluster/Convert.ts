/** `hostless convert`: moves the rooms of a stopped cluster from the Raft storage of an earlier release. */
import { Args, Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { expandHome } from "../../layers/network/identity/UserPath.ts"
import * as EmbeddedStorage from "../../layers/node/directory/EmbeddedStorage.ts"
import { StartError } from "../../layers/node/StartChecks.ts"
import { fill } from "../../layers/server/storage/postgres/ClusterStoragePostgres.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import { gameOf } from "../look/replay/Files.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as ClusterOptions from "./ClusterOptions.ts"

const options = {
  game: Options.text("game").pipe(
    Options.withPseudoName("NAME|FILE"),
    Options.withDescription("the game that the runners ran, such as ./game.js")
  ),
  cluster: NodeOptions.cluster,
  dataDir: OptionChecks.optional(Options.text("data-dir"), "DIR", "fills the embedded storage in this directory"),
  storage: ClusterOptions.storage("without --data-dir, fills this database, as postgres://… (or GAME_STORAGE)"),
  acceptLoss: Options.boolean("accept-loss").pipe(
    Options.withDescription("converts without a majority of the voters, and loses the moves that only the others held")
  ),
  sources: Args.text({ name: "directory" }).pipe(
    Args.withDescription("the data directory of a stopped voter"),
    Args.atLeast(1)
  )
}

const convert = Effect.fnUntraced(function*(given: Command.Command.ParseConfig<typeof options>) {
  const { cluster } = given
  const dataDir = Option.getOrNull(given.dataDir)
  const storage = Option.getOrNull(given.storage)
  const url = storage !== null && storage !== "embedded" ? storage.url : null
  if ((dataDir === null) === (url === null)) {
    return yield* new StartError({
      detail: "Give either --data-dir DIR for one server, or --storage postgres://… (or GAME_STORAGE) for any number."
    })
  }
  const game = yield* gameOf(given.game)
  const { convertMajority, fillFile } = yield* Effect.promise(() => import("../../upgrade/runners/Conversion.ts"))
  const file = dataDir && EmbeddedStorage.fileIn(dataDir, game.name, cluster)
  const { newest, paths } = yield* convertMajority(
    given.sources.map(expandHome),
    { game: game.name, cluster },
    {
      allowsMinority: given.acceptLoss,
      fill: url === null ? fillFile({ file: file! }) : (contents) => fill(url, `${game.name}/${cluster}`, contents)
    }
  )
  yield* Console.log(
    [
      `Converted the rooms in ${newest}, which has the newest log, to ${file ?? "the database"}.`,
      "Never start the old runners again. Once the rooms play, delete their directories, including these:",
      ...paths.map((path) => `  ${path}`)
    ].join("\n")
  )
})

export const command = Command.make("convert", options, (given) => Effect.catchAll(convert(given), ExitCode.complain))
  .pipe(Command.withDescription("Moves the rooms of stopped runners from the Raft storage of hostless 0.6 or earlier."))
