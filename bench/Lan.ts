/**
 * `hostless bench lan`: builds a LAN of network namespaces with a real node in each, and injects faults: hosts that
 * crash, hang or are unplugged, partitions, packet loss, flapping links, stalls, VPNs, address changes and CPU
 * starvation.
 */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Faults from "../src/programs/measure/bench/lan/Faults.ts"
import * as LanNetwork from "../src/programs/measure/bench/lan/LanNetwork.ts"
import { BenchError } from "../src/programs/measure/bench/NodeProcess.ts"
import * as Bridge from "./lan/Bridge.ts"
import * as Cut from "./lan/Cut.ts"
import type { Finding } from "./lan/Finding.ts"
import * as HostGone from "./lan/HostGone.ts"
import * as LanCluster from "./lan/LanCluster.ts"
import * as Moves from "./lan/Moves.ts"
import * as SmallPackets from "./lan/SmallPackets.ts"
import * as Starved from "./lan/Starved.ts"
import * as Watch from "./lan/Watch.ts"

export interface Report {
  readonly nodes: number
  readonly quorum: boolean
  readonly findings: ReadonlyArray<Finding>
}

const times = (findings: ReadonlyArray<Finding>): ReadonlyArray<ReadonlyArray<string>> =>
  findings.flatMap(({ distributions, scenario }) =>
    Object.entries(distributions).map(([name, measured]) =>
      Figures.row(`${scenario}: ${name.replace(/Ms$/, "")}`, measured)
    )
  )

const goals = (findings: ReadonlyArray<Finding>): ReadonlyArray<ReadonlyArray<string>> =>
  findings.flatMap((finding) =>
    finding.goals.map(({ atMost, measured, met, name }) => [
      `${finding.scenario}: ${name}`,
      `${atMost}`,
      Figures.cell(measured),
      met ? "reached" : "missed"
    ])
  )

const counts = (findings: ReadonlyArray<Finding>): ReadonlyArray<string> =>
  findings.map(({ counts, inputs, rounds, scenario }) =>
    [
      `${scenario}, ${rounds} ${
        rounds === 1 ? "round" : "rounds"
      }: inputs checked ${inputs.checked}, lost ${inputs.lost}, `
      + `duplicated ${inputs.doubled}, undone on a losing side ${inputs.undone}`,
      ...Object.entries(counts).map(([name, value]) => `${words(name)} ${value}`)
    ].join("; ")
  )

/** Turns `falseTakeovers` into "false takeovers". */
const words = (name: string): string => name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)

const lines = (title: string, findings: ReadonlyArray<Finding>, of: (finding: Finding) => ReadonlyArray<string>) => {
  const texts = findings.flatMap((finding) => of(finding).map((text) => `  ${finding.scenario}: ${text}`))
  return texts.length === 0 ? [] : ["", title, ...texts]
}

const table = (title: ReadonlyArray<string>, rows: ReadonlyArray<ReadonlyArray<string>>): ReadonlyArray<string> =>
  rows.length === 0 ? [] : ["", Figures.table([title, ...rows])]

const describe = ({ findings, nodes, quorum }: Report): string =>
  [
    `${nodes} nodes on a LAN of network namespaces${quorum ? ", with --quorum" : ""}`,
    ...table(Figures.titles("ms"), times(findings)),
    ...table(["goal", "at most", "measured", ""], goals(findings)),
    "",
    ...counts(findings),
    ...lines("Details", findings, ({ notes }) => notes),
    ...lines("Violated guarantees", findings, ({ broken }) => broken)
  ].join("\n")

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
          describe,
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
  return { nodes: given.nodes, quorum: given.quorum, findings } satisfies Report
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
