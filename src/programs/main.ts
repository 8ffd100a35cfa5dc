/** The `hostless` command. */
import { Command } from "@effect/cli"
import * as Bench from "./Bench.ts"
import * as Build from "./Build.ts"
import * as Cluster from "./Cluster.ts"
import * as CommandLine from "./CommandLine.ts"
import * as Demo from "./Demo.ts"
import * as Join from "./Join.ts"
import * as Lab from "./Lab.ts"
import * as List from "./List.ts"
import * as Lobby from "./Lobby.ts"
import * as Meet from "./Meet.ts"
import * as Members from "./Members.ts"
import * as New from "./New.ts"
import * as Play from "./Play.ts"
import * as Recover from "./Recover.ts"
import * as Relay from "./Relay.ts"
import * as Replay from "./Replay.ts"
import * as Rooms from "./Rooms.ts"
import * as Serve from "./Serve.ts"
import * as Simulate from "./Simulate.ts"
import * as Status from "./Status.ts"
import * as Voters from "./Voters.ts"

const hostless = (bench: Awaited<ReturnType<typeof Bench.load>>) =>
  Command.make("hostless").pipe(
    Command.withDescription("Multiplayer games that outlive their host."),
    Command.withSubcommands([
      bench,
      Bench.maelstrom,
      Build.command,
      Cluster.drain,
      Cluster.gateway,
      Cluster.runner,
      Demo.command,
      Join.command,
      Lab.lab,
      Lab.trace,
      List.command,
      Lobby.command,
      Meet.command,
      Members.command,
      New.command,
      Play.command,
      Recover.command,
      Relay.command,
      Replay.command,
      Rooms.command,
      Serve.command,
      Simulate.command,
      Status.command,
      Voters.command
    ])
  )

// Not a top-level await: the lazily loaded chunk imports from this bundle, and would wait for it forever.
void Bench.load(process.argv.slice(2)).then((bench) =>
  CommandLine.run(hostless(bench), "hostless", {
    Play: ["play", "join", "list", "rooms"],
    Make: ["new", "build"],
    Host: ["serve", "members", "meet", "relay", "lobby", "recover"],
    Cluster: ["runner", "gateway", "drain", "voters"],
    Look: ["status", "replay", "trace", "lab", "demo"],
    Measure: ["bench", "simulate", "maelstrom"]
  })
)
