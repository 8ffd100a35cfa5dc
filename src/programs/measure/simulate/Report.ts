/** Formats the results of a simulation for the terminal. */
import { readable } from "../../../protocol/Ids.ts"
import { promises } from "../../../tools/simulation/Violation.ts"
import { counted } from "../../cli/Figures.ts"
import type { Ink } from "../../cli/Ink.ts"
import * as Table from "../../cli/Table.ts"
import { quoted } from "../../play/List.ts"
import type { Explained, Setup, Shrunk, Surveyed } from "./Protocol.ts"
import { clusterRuns, type Totals } from "./Totals.ts"

export interface Report {
  readonly setup: Setup
  readonly totals: Totals
  /** Simulated seconds per real second. */
  readonly speed: number
  readonly neverFired: ReadonlyArray<string>
  readonly explained: Explained | null
}

const hours = (ms: number): string => {
  const seconds = Math.round(ms / 1_000)
  return seconds < 120
    ? `${seconds} s`
    : seconds < 7_200
    ? `${Math.round(seconds / 60)} min`
    : `${(seconds / 3_600).toFixed(1)} h`
}

/** The command line that reproduces one run. */
const commandOf = ({ setup }: Report, seed: string, only: ReadonlyArray<number> | null): string =>
  [
    "hostless simulate",
    `--seed ${seed}`,
    `--nodes ${setup.nodes}`,
    ...(setup.players === 0 ? [] : [`--shape cluster --players ${setup.players}`]),
    `--transport ${setup.transport}`,
    `--duration ${setup.durationMs / 1_000}s`,
    `--game ${setup.file === undefined ? setup.game : quoted(setup.file)}`,
    ...(setup.upgrade === undefined ? [] : [`--upgrade ${quoted(setup.upgrade)}`]),
    ...Object.entries(setup.room ?? {}).map(([name, value]) => `--set ${name}=${value}`),
    `--mode ${setup.mode}`,
    ...(setup.every ? [`--faults ${setup.kinds.length === 0 ? "none" : setup.kinds.join(",")}`] : []),
    ...(setup.election === "bully" ? [] : [`--election ${setup.election}`]),
    ...(setup.quorum ? ["--quorum"] : []),
    ...(setup.preempt ? [] : ["--no-preempt"]),
    ...(setup.private === true ? ["--private"] : []),
    ...(setup.internet === true ? ["--internet"] : []),
    ...(setup.textbook === true ? ["--textbook"] : []),
    ...(only === null || only.length === 0 ? [] : [`--only ${only.join(",")}`])
  ].join(" ")

const clusterOf = ({ nodes, players, transport }: Setup): string =>
  players === 0
    ? `${counted(nodes, "node")}${transport === "tcp" ? "" : " over UDP"}`
    : `${counted(nodes, "server")}${transport === "udp" ? "" : " over TCP"} and ${counted(players, "thin client")}`

const movesShownMax = 30

const numbered = (moves: ReadonlyArray<string>): ReadonlyArray<string> => [
  ...moves.length > movesShownMax ? ["  …"] : [],
  ...moves.map((move, at) => `  ${at + 1}. ${move}`).slice(-movesShownMax)
]

const acceptanceOf = ({ moves }: Surveyed, ink: Ink): ReadonlyArray<string> =>
  Object.keys(moves).length === 0 ? [] : [
    ...Table.format(
      [
        { title: "move", cell: ([name]) => readable(name) },
        { title: "tried", cell: ([, { tried }]) => String(tried), align: "right" },
        { title: "accepted", cell: ([, { accepted }]) => String(accepted), align: "right" }
      ],
      Object.entries(moves).sort(),
      ink
    ),
    ""
  ]

/** Chance may miss a legal move, so none of these fails the run. */
const warningsOf = ({ deadEnd, moves, warnings = [] }: Surveyed): ReadonlyArray<string> => {
  const refused = Object.entries(moves).filter(([, { accepted }]) => accepted === 0).map(([name, { reason, tried }]) =>
    readable(`Warning: the move "${name}" was never accepted in ${tried} tries. The usual reason: ${reason}`)
  )
  const lines = [...warnings.map((warning) => readable(`Warning: ${warning}`)), ...refused]
  if (deadEnd === null) return lines
  const [opening, ...rest] = deadEnd
  return [
    ...lines,
    [
      `Warning: the game can get stuck. It is not over, but no player's move changes anything after ${opening}${
        rest.length === 0 ? "." : ", and:"
      }`,
      ...numbered(rest),
      "If the game has ended there, call ctx.end, or report it in outcome."
    ].join("\n")
  ]
}

const movesOf = (report: Report, seed: string, { moves, opening, recording, tried }: Shrunk): ReadonlyArray<string> => [
  "",
  moves.length === 0 ? `It fails as ${opening}.` : `After ${opening}, it takes ${counted(moves.length, "move")}:`,
  ...numbered(moves),
  "",
  ...recording === null ? [] : [
    `Saved as ${recording}`,
    "Load it in the inspector, or pass its text to testRoom(game, { recording })."
  ],
  `To reproduce: ${commandOf(report, seed, null)} --moves ${tried}`
]

export const describe = (report: Report, ink: Ink): string => {
  const { explained, neverFired, setup, totals } = report
  const isOwnGame = setup.file !== undefined
  const faults = Object.entries(totals.fired).sort(([, a], [, b]) => b - a)
  const lines = totals.runs > 0 && clusterRuns(totals) === 0 ? [] : [
    `${counted(totals.runs, "run")} of ${clusterOf(setup)}${setup.private === true ? " in a private cluster" : ""}${
      setup.internet === true ? " over the internet" : ""
    } playing ${setup.game}${setup.election === "raft" ? " by Raft" : setup.quorum ? " with a quorum" : ""}${
      setup.textbook === true ? " by the textbook" : ""
    }${setup.preempt ? "" : " without preemption"}, ${setup.mode}: ${hours(totals.simulatedMs)} simulated, ${
      report.speed.toFixed(1)
    } times real time`,
    ...(totals.migrated === undefined
      ? []
      : [
        `${setup.upgrade} continued the old version's match in ${totals.migrated} of ${counted(totals.runs, "run")}.`
      ]),
    "",
    ...Table.format(
      [
        { title: "fault", cell: ([kind]) => kind },
        { title: "count", cell: ([, times]) => String(times), align: "right" }
      ],
      faults,
      ink
    ),
    ...(faults.length > 0 ? [""] : [])
  ]
  const warnings = totals.survey === undefined ? [] : warningsOf(totals.survey)
  if (totals.survey !== undefined) lines.push(...acceptanceOf(totals.survey, ink))
  for (const warning of warnings) lines.push(warning, "")
  for (const { atMs, detail, promise, seed, shrunk } of totals.findings) {
    const said = promises[promise as keyof typeof promises]
    const verdict = !isOwnGame
      ? `promise ${promise} is broken (${said})`
      : promise === "rules"
      ? "your rules have a bug"
      : `hostless has failed to ensure that ${said}. Unless your rules cause this, please report it`
    lines.push(
      ink.bad(`seed ${seed}, after ${atMs.toFixed(1)} ms: ${verdict}`),
      `  ${detail}`,
      ...shrunk ? movesOf(report, seed, shrunk) : []
    )
  }
  if (explained !== null) {
    lines.push(
      "",
      `The last messages of seed ${explained.seed}:`,
      "",
      explained.diagram,
      "",
      `${explained.needed.length} of ${explained.plan.length} faults are needed (found in ${
        counted(explained.runs, "run")
      }):`,
      ...explained.needed.map((fault) => `  ${fault}`),
      "",
      `To reproduce: ${commandOf(report, explained.seed, null)}`,
      `With only the needed faults: ${commandOf(report, explained.seed, explained.only)}`
    )
  }
  if (neverFired.length > 0) lines.push(ink.bad(`requested faults that never occurred: ${neverFired.join(", ")}`))
  if (totals.findings.length === 0 && neverFired.length === 0) {
    const passed = warnings.length === 0
      ? "No bug was found."
      : `No rule failed, but see the ${counted(warnings.length, "warning")} above.`
    lines.push(ink.good(isOwnGame ? passed : "No promise was broken."))
  }
  return lines.join("\n")
}
