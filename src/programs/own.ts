/** The entry point for commands that name the user's own game (see `program/own.js`). */
import { Command } from "@effect/cli"
import * as CommandLine from "./CommandLine.ts"
import * as OwnGame from "./OwnGame.ts"

CommandLine.runHostless({
  bench: async () =>
    Command.withSubcommands(Command.make("bench"), [(await import("./bench/Failover.ts")).commandOf(OwnGame.option)]),
  build: async () => (await import("./Build.ts")).ownCommand,
  gateway: async () => (await import("./Cluster.ts")).gateway,
  load: async () => (await import("./Load.ts")).commandOf(OwnGame.option),
  play: async () => (await import("./Play.ts")).commandOf(OwnGame.argument),
  rehearse: async () => (await import("./Rehearse.ts")).command,
  replay: async () => (await import("./Replay.ts")).command,
  runner: async () => (await import("./Cluster.ts")).runner,
  serve: async () => (await import("./Serve.ts")).commandOf(OwnGame.option),
  simulate: async () => (await import("./Simulate.ts")).commandOf(OwnGame.option)
})
