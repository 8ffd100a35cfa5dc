/** `hostless bench hosted --game world`. Costs are given per tick, so a server that falls behind does not look cheap. */
import { Effect } from "effect"
import * as Figures from "../../Figures.ts"
import { measure, type Measured, type Pace } from "./Measuring.ts"
import type { Row } from "./Rows.ts"
import * as Servers from "./Servers.ts"

interface Result extends Row {
  readonly hostless: Measured
  readonly colyseus: Measured | null
}

export interface Report {
  readonly rows: ReadonlyArray<Result>
}

/** The round with the median CPU time. */
const typical = (rounds: ReadonlyArray<Measured>): Measured | null =>
  rounds.toSorted((a, b) => (a.cpuMsPerTick ?? 0) - (b.cpuMsPerTick ?? 0))[rounds.length >> 1] ?? null

export const run = Effect.fnUntraced(
  function*(rows: ReadonlyArray<Row>, pace: Pace & { readonly rounds: number }, isCompared: boolean) {
    if (isCompared) yield* Servers.colyseusPlayers
    const results: Array<Result> = []
    for (const row of rows) {
      Figures.progress(results.length, rows.length, row.name)
      const measured = (start: typeof Servers.hostless) =>
        Effect.scoped(Effect.flatMap(start(row), (server) => measure(server, row, pace)))
      const [ours, theirs]: [Array<Measured>, Array<Measured>] = [[], []]
      for (let round = 0; round < pace.rounds; round++) {
        ours.push(yield* measured(Servers.hostless))
        if (isCompared) theirs.push(yield* measured(Servers.colyseus))
      }
      results.push({ ...row, hostless: typical(ours)!, colyseus: typical(theirs) })
    }
    Figures.progress(rows.length, rows.length, "measured")
    return { rows: results } satisfies Report as Report
  }
)

const columns: ReadonlyArray<readonly [title: string, figure: keyof Measured, hasRatio?: true]> = [
  ["bytes per player and tick", "bytesPerClientPerTick", true],
  ["bytes per join", "bytesPerJoin"],
  ["CPU ms per tick", "cpuMsPerTick", true],
  ["ticks/s", "ticksPerSecond"],
  ["messages/s", "messagesPerClientPerSecond"],
  ["MB", "rssMb"]
]

const cellsOf = ({ colyseus, hostless }: Result): ReadonlyArray<string> =>
  columns.map(([, figure, hasRatio]) => {
    const [ours, theirs] = [hostless[figure], colyseus?.[figure] ?? null]
    if (ours === null || theirs === null) return Figures.cell(ours)
    return `${ours} / ${theirs}${hasRatio ? ` = ${(ours / theirs).toFixed(2)}` : ""}`
  })

export const describe = ({ rows }: Report): string =>
  [
    Figures.table([
      [rows[0]!.colyseus === null ? "hostless" : "hostless / colyseus", ...columns.map(([title]) => title)],
      ...rows.map((row) => [row.name, ...cellsOf(row)])
    ]),
    "The bytes per tick include the joins. Every view that was checked matched the true world.",
    ...rows.filter(({ isDurable }) => isDurable).map(({ hostless, name }) =>
      `In ${name}, the follower takes another ${Figures.cell(hostless.followerCpuMsPerTick)} ms per tick.`
    )
  ].join("\n\n")
