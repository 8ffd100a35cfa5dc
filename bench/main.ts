/** The studies that `npm run bench` runs. Each answers one design question. */
import { Command } from "@effect/cli"
import * as CommandLine from "../src/programs/cli/CommandLine.ts"
import * as Actions from "./Actions.ts"
import * as Archive from "./Archive.ts"
import * as Arena from "./Arena.ts"
import * as Blackout from "./Blackout.ts"
import * as Broker from "./Broker.ts"
import * as BrokerFailover from "./BrokerFailover.ts"
import * as Cluster from "./Cluster.ts"
import * as ClusterCpu from "./ClusterCpu.ts"
import * as Codec from "./Codec.ts"
import * as Computing from "./Computing.ts"
import * as Election from "./Election.ts"
import * as Feel from "./Feel.ts"
import * as Flood from "./Flood.ts"
import * as Journal from "./Journal.ts"
import * as Lab from "./Lab.ts"
import * as Lan from "./Lan.ts"
import * as Maelstrom from "./Maelstrom.ts"
import * as Private from "./Private.ts"
import * as Queue from "./Queue.ts"
import * as Raft from "./Raft.ts"
import * as RaftFrames from "./RaftFrames.ts"
import * as Relay from "./Relay.ts"
import * as Rooms from "./Rooms.ts"
import * as Shards from "./Shards.ts"
import * as Smoothing from "./Smoothing.ts"
import * as Soak from "./Soak.ts"
import * as Start from "./Start.ts"
import * as Tabs from "./Tabs.ts"
import * as Traffic from "./Traffic.ts"
import * as Udp from "./Udp.ts"
import * as Undisturbed from "./Undisturbed.ts"
import * as Waking from "./Waking.ts"
import * as World from "./world/World.ts"

const studies = Command.make("bench").pipe(
  Command.withDescription(
    "Benchmarks that compare the parts of hostless with alternatives. See bench/README.md."
  ),
  Command.withSubcommands([
    Actions.command,
    Archive.command,
    Arena.command,
    Blackout.command,
    Broker.command,
    BrokerFailover.command,
    Cluster.command,
    ClusterCpu.command,
    Codec.command,
    Computing.command,
    Election.command,
    Feel.command,
    Flood.command,
    Journal.command,
    Lab.command,
    Lan.command,
    Maelstrom.command,
    Private.command,
    Queue.command,
    Raft.command,
    RaftFrames.command,
    Relay.command,
    Rooms.command,
    Shards.command,
    Smoothing.command,
    Soak.command,
    Start.command,
    Tabs.command,
    Traffic.command,
    Udp.command,
    Undisturbed.command,
    Waking.command,
    World.command
  ])
)

CommandLine.run(studies, "npm run bench --")
