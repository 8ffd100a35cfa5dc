/** The options of `hostless serve`. `ServeMode` says which server each one is for. */
import { type Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as ClusterOptions from "../cluster/ClusterOptions.ts"
import * as BuiltInGames from "../node/BuiltInGames.ts"
import * as Commentary from "../node/Commentary.ts"
import * as Hosting from "../node/Hosting.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as ServerOption from "../node/ServerOption.ts"
import * as WebRtcOptions from "../node/WebRtcOptions.ts"
import type { Chosen } from "../rules/OwnGame.ts"

export const options = {
  ...NodeOptions.all,
  ...WebRtcOptions.all,
  httpPort: Hosting.httpPort,
  server: ServerOption.server,
  quiet: Commentary.quiet,
  peer: OptionChecks.places("peer").pipe(
    Options.withPseudoName("HOST:PORT"),
    Options.withDescription(
      "the address and link port of a server of the peer cluster, or its --name if there is a broker; repeat it for every server (or GAME_PEERS, comma-separated)"
    )
  ),
  game: Options.choice("game", BuiltInGames.names).pipe(
    Options.withDescription(
      "the game to run, or your own game's file, such as ./game.js (default: pong, or the link's game)"
    ),
    Options.mapEffect((name) => Effect.map(BuiltInGames.load(name), (game): Chosen => ({ game }))),
    Options.withDefault(null)
  ),
  dataDir: OptionChecks.optional(
    Options.text("data-dir"),
    "DIR",
    "the directory of the embedded storage, or of a peer's id, journal and replays (default: your state directory, unless other machines can reach the server; a peer saves nothing)"
  ),
  hz: OptionChecks.optional(
    OptionChecks.integer("hz", 1, 240),
    "N",
    "ticks per second, for benchmarks: the game runs correspondingly faster or slower; must be the same on all servers (default: the game's tick rate)"
  ),
  transport: NodeOptions.transportIfGiven("udp"),
  storage: ClusterOptions.storage(
    "where the rooms are saved: postgres://… for any number of servers, or embedded for a single one (or GAME_STORAGE; default: the embedded storage for your own game; a peer cluster for a built-in or committed game, or with an option such as --election, --peer or --transport)"
  ),
  newGame: ClusterOptions.newGame,
  without: ClusterOptions.without,
  advertise: ClusterOptions.advertise,
  controlPort: OptionChecks.optional(
    OptionChecks.integer("control-port", 0, NodeOptions.portMax),
    "PORT",
    "the port for other servers, which the embedded storage has no use for; 0 picks any free port (default: 43234 with PostgreSQL or TCP, otherwise 50010; any free port if that is taken)"
  ),
  clientPort: OptionChecks.optional(
    OptionChecks.integer("client-port", 0, NodeOptions.portMax),
    "PORT",
    "the UDP port for \"hostless join\"; 0 picks any free port (default: 50020; any free port if that is taken)"
  )
}

export type Asked = Command.Command.ParseConfig<typeof options>
