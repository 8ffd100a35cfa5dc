/**
 * `hostless bench lan`: builds a LAN of network namespaces with a real node in each, and injects faults: hosts that
 * crash, hang or are unplugged, partitions, packet loss, flapping links, stalls, VPNs, address changes and CPU
 * starvation.
 */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as ExitCode from "../ExitCode.ts"
import * as Figures from "../Figures.ts"
import * as OptionChecks from "../OptionChecks.ts"
import * as Bridge from "./lan/Bridge.ts"
import * as Cut from "./lan/Cut.ts"
import * as Faults from "./lan/Faults.ts"
import type { Finding } from "./lan/Finding.ts"
import * as HostGone from "./lan/HostGone.ts"
import * as LanCluster from "./lan/LanCluster.ts"
import * as LanNetwork from "./lan/LanNetwork.ts"
import * as Moves from "./lan/Moves.ts"
import * as Report from "./lan/Report.ts"
import * as SmallPackets from "./lan/SmallPackets.ts"
import * as Starved from "./lan/Starved.ts"
import * as Watch from "./lan/Watch.ts"
import { BenchError } from "./NodeProcess.ts"

/** Every scenario, in the order in which they run. */
const scenarios = [
  "kill",
  "silent",
  "power",
  "split",
  "one-way",
  "one-way-datagrams",
  "loss",
  "flapping",
  "stalls",
  "vpn",
  "readdress",
  "late-cable",
  "small-packets",
  "bridge",
  "starved"
] as const
type Scenario = (typeof scenarios)[number]

/** Packet loss rates. */
const losses = [0.01, 0.05, 0.2] as const
const stallsLoss = 0.05

const options = {
  nodes: OptionChecks.nodes(3),
  scenario: Options.choice("scenario", ["all", ...scenarios]).pipe(
    Options.repeated,
    Options.withDescription("the fault to inject; repeatable (default: all)")
  ),
  rounds: OptionChecks.count(
    "rounds",
    1,
    100_000,
    10,
    "repetitions of each host failure, partition, network change, link flap and MTU black hole"
  ),
  minutes: OptionChecks.count(
    "minutes",
    1,
    7 * 24 * 60,
    1,
    "how long to watch for false takeovers under loss, stalls, blocked datagrams and CPU starvation"
  ),
  quorum: Options.boolean("quorum").pipe(Options.withDescription("runs the nodes with --quorum")),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

export const command = Command.make(
  "lan",
  options,
  (given) =>
    Effect.scoped(run(given)).pipe(
      Effect.flatMap(
        Figures.printReport(
          given,
          Report.describe,
          ({ findings }) => findings.every(({ broken }) => broken.length === 0)
        )
      ),
      Effect.catchTag("BenchError", ExitCode.complain)
    )
).pipe(Command.withDescription("Measures recovery from faults on a LAN of network namespaces. Needs Linux and root."))

type Given = Command.Command.ParseConfig<typeof options>

const run = Effect.fnUntraced(function*(given: Given) {
  const missing = yield* LanNetwork.missing
  if (missing !== null) return yield* new BenchError({ detail: missing })
  const wanted = given.scenario.length === 0 || given.scenario.includes("all")
    ? scenarios
    : scenarios.filter((scenario) => given.scenario.includes(scenario))
  const cluster = yield* LanCluster.make(given.nodes, given.quorum)
  const findings = yield* Effect.all(wanted.flatMap((scenario) => runsOf(cluster, scenario, given)))
  return { nodes: given.nodes, quorum: given.quorum, findings } satisfies Report.Report
})

const runsOf = (
  cluster: LanCluster.LanCluster,
  scenario: Scenario,
  { minutes, nodes, rounds }: Given
): ReadonlyArray<Effect.Effect<Finding, BenchError>> => {
  const seconds = minutes * 60
  switch (scenario) {
    case "kill":
    case "silent":
    case "power":
      return [HostGone.run(cluster, scenario, rounds)]
    case "split":
    case "one-way":
      return [Cut.run(cluster, scenario, rounds)]
    case "vpn":
    case "readdress":
    case "late-cable":
      return [Moves.run(cluster, scenario, rounds)]
    case "small-packets":
      return [SmallPackets.run(cluster, rounds)]
    case "bridge":
      return [Bridge.run(cluster, rounds)]
    case "flapping":
      return [Watch.flap(cluster, rounds)]
    case "one-way-datagrams": {
      const faults = Faults.blocked(Array.from({ length: nodes }, (_, place) => place))
      return [Watch.run(cluster, scenario, { faults, seconds, stalls: false })]
    }
    case "loss":
      return losses.map((lossShare) =>
        Watch.run(cluster, `${lossShare * 100} % loss`, { faults: Faults.loss(lossShare), seconds, stalls: false })
      )
    case "stalls":
      return [
        Watch.run(cluster, `${stallsLoss * 100} % loss, stalls`, {
          faults: Faults.loss(stallsLoss),
          seconds,
          stalls: true
        })
      ]
    case "starved":
      return [Starved.run(cluster, minutes)]
  }
}
