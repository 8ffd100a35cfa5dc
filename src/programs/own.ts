/**
 * The entry point for commands that name the user's own game. It is bundled without Effect and the library, and uses
 * those of the game's project (`program/own.js`), so that the process has one copy of each.
 */
import { Command } from "@effect/cli"
import * as Failover from "./bench/Failover.ts"
import * as Build from "./Build.ts"
import * as Cluster from "./Cluster.ts"
import * as CommandLine from "./CommandLine.ts"
import * as OwnGame from "./OwnGame.ts"
import * as Play from "./Play.ts"
import * as Replay from "./Replay.ts"
import * as Serve from "./Serve.ts"
import * as Simulate from "./Simulate.ts"

const hostless = Command.make("hostless").pipe(
  Command.withDescription("Multiplayer games that outlive their host."),
  Command.withSubcommands([
    Play.commandOf(OwnGame.argument),
    Serve.commandOf(OwnGame.option),
    Simulate.commandOf(OwnGame.option),
    Command.withSubcommands(Command.make("bench"), [Failover.commandOf(OwnGame.option)]),
    Build.ownCommand,
    Replay.command,
    Cluster.runner,
    Cluster.gateway
  ])
)

CommandLine.run(hostless, "hostless")
