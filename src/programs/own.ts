/**
 * `hostless play FILE`: the entry point for the user's own game. It is bundled without Effect and the library, and uses
 * those of the game's project (`program/own.js`), so that the process has one copy of each.
 */
import { Command } from "@effect/cli"
import * as Cluster from "./Cluster.ts"
import * as CommandLine from "./CommandLine.ts"
import * as OwnGame from "./OwnGame.ts"
import * as Play from "./Play.ts"
import * as Replay from "./Replay.ts"

const hostless = Command.make("hostless").pipe(
  Command.withDescription("Multiplayer games that outlive their host."),
  Command.withSubcommands([Play.commandOf(OwnGame.argument), Replay.command, Cluster.runner, Cluster.gateway])
)

CommandLine.run(hostless, "hostless")
