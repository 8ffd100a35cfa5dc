/** The entry point for commands that name the user's own game (see `program/own.js`). */
import { Command } from "@effect/cli"
import * as CommandLine from "./cli/CommandLine.ts"
import * as OwnGame from "./rules/OwnGame.ts"

CommandLine.runHostless({
  bench: async () =>
    Command.withSubcommands(Command.make("bench"), [
      (await import("./measure/bench/Failover.ts")).commandOf(OwnGame.option)
    ]),
  build: async () => (await import("./make/Build.ts")).ownCommand,
  gateway: async () => (await import("./cluster/Cluster.ts")).gateway,
  load: async () => (await import("./measure/Load.ts")).commandOf(OwnGame.option),
  play: async () => (await import("./play/Play.ts")).commandOf(OwnGame.argument),
  rehearse: async () => (await import("./host/Rehearse.ts")).command,
  replay: async () => (await import("./look/Replay.ts")).command,
  runner: async () => (await import("./cluster/Cluster.ts")).runner,
  serve: async () => {
    // An image fills the compile cache with `--help`, which would not load the server otherwise.
    await import("./cluster/Running.ts")
    return (await import("./host/Serve.ts")).commandOf(OwnGame.option)
  },
  simulate: async () => (await import("./measure/Simulate.ts")).commandOf(OwnGame.option)
})
