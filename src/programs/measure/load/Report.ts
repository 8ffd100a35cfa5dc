/** The result of a load test. `--json` prints it as it is. */
import { readable } from "../../../protocol/Ids.ts"
import { counted, type Distribution, row, table, titles } from "../../cli/Figures.ts"
import type { Problem } from "./Tally.ts"

export interface Report {
  readonly game: string
  readonly players: Readonly<Record<"wanted" | "seated", number>>
  readonly rooms: number
  readonly seconds: number
  /** Refused moves are among the answered ones. */
  readonly moves: Readonly<Record<"answered" | "refused" | "unanswered", number>> & {
    readonly source: "bot" | "schemas"
  }
  readonly latencyMs: Readonly<Record<"join" | "input" | "action", Distribution>>
  /** Each player is one sample. */
  readonly bytesPerSecond: Readonly<Record<"received" | "sent", Distribution>>
  /** How late the test's own timers were. */
  readonly ownLagMs: Distribution
  readonly problems: ReadonlyArray<Problem>
}

export const isSound = ({ moves, problems }: Report): boolean =>
  problems.length === 0 && moves.unanswered === 0 && moves.answered > 0

const quotas = "All players come from one address, so the server may need higher --per-address quotas."
const advice: Readonly<Record<string, string>> = {
  address: quotas,
  busy: quotas,
  auth: "Give each player a valid token with --tokens FILE."
}

const ownLagMsMax = 20

export const describe = (report: Report): string => {
  const { bytesPerSecond, game, latencyMs, moves, ownLagMs, players, rooms, seconds } = report
  const problems = report.problems.map(({ count, message, reason }) =>
    `FAILED (${reason}, ${counted(count, "time")}): ${readable(message)} ${advice[reason] ?? ""}`.trim()
  )
  if (players.seated === 0) return ["No player could join.", ...problems].join("\n")
  const tableOf = (title: string, all: Readonly<Record<string, Distribution>>): string =>
    table([
      titles(title),
      ...Object.entries(all).filter(([, one]) => one.samples > 0).map(([name, one]) => row(name, one))
    ])
  return [
    `${players.seated} of ${counted(players.wanted, "player")} played ${game} in ${
      counted(rooms, "room")
    } for ${seconds} s, `
    + `with moves from its ${moves.source}.`,
    tableOf("latency in ms", latencyMs),
    tableOf("bytes/s per player", bytesPerSecond),
    `Moves: ${moves.answered} answered (${moves.refused} of them refused), ${moves.unanswered} unanswered.`,
    ...moves.answered + moves.unanswered > 0
      ? []
      : ["FAILED: nobody made a move. A match may need more --seconds to begin."],
    ...moves.source === "bot" || moves.refused * 2 <= moves.answered ? [] : [
      "Most generated moves were refused. Give the game a bot for a realistic load."
    ],
    ...(ownLagMs.p99 ?? 0) <= ownLagMsMax ? [] : [
      `This process ran ${ownLagMs.p99} ms late (p99), which inflates the latencies. Split the players among several.`
    ],
    ...problems
  ].join("\n\n")
}
