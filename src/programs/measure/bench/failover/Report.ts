/** The report of `bench failover` in a mesh. */
import { Array as Arr, Record as Rec } from "effect"
import * as Figures from "../../../cli/Figures.ts"
import * as Against from "../Against.ts"
import type { Measured, Options, Sample } from "./Rounds.ts"
import { type Phase, phases } from "./Timeline.ts"

const slowestListed = 5

const byPhase = <A>(each: (phase: Phase) => A): Record<Phase, A> =>
  Object.fromEntries(phases.map((phase) => [phase, each(phase)])) as Record<Phase, A>

const rounded = (ms: number): number => Math.round(10 * ms) / 10

/** The distribution of each phase, and the slowest failovers with the phase that exceeded its median the most. */
const explain = (samples: ReadonlyArray<Sample>) => {
  const timelineMs = byPhase((phase) =>
    Figures.distribution(samples.flatMap(({ timeline }) => timeline?.[phase] ?? []))
  )
  const worst = Arr.dedupeAdjacentWith(
    samples.toSorted((a, b) => a.kill - b.kill || b.ms - a.ms),
    (a, b) => a.kill === b.kill
  )
  const slowest = worst.toSorted((a, b) => b.ms - a.ms).slice(0, slowestListed).map(({ kill, ms, timeline }) => {
    const excess = (phase: Phase) => timeline![phase] - timelineMs[phase].p50!
    return {
      kill,
      ms: rounded(ms),
      phasesMs: timeline && byPhase((phase) => rounded(timeline[phase])),
      mostly: timeline && phases.reduce((most, phase) => excess(phase) > excess(most) ? phase : most)
    }
  })
  return { timelineMs, slowest }
}

const summarise = ({ turns }: Measured) => {
  const samples = turns.flatMap((turn) => turn.samples)
  const inputs = (what: "checked" | "lost" | "doubled") => turns.reduce((sum, { tally }) => sum + tally.inputs[what], 0)
  return {
    interregnumMs: Figures.distribution(samples.map(({ ms }) => ms)),
    ticksMissed: samples.filter(({ ms }) => ms >= 2_000 / turns[0]!.tickRate).length,
    preemptionMs: Figures.distribution(turns.flatMap((turn) => turn.preemptionsMs)),
    reignsByCause: Rec.map(Arr.groupBy(turns.flatMap((turn) => turn.causes), (cause) => cause), ({ length }) => length),
    inputs: { checked: inputs("checked"), lost: inputs("lost"), doubled: inputs("doubled") },
    broken: turns.flatMap(({ tally }) => tally.broken),
    badExits: turns.reduce((sum, turn) => sum + turn.badExits, 0),
    ...explain(samples)
  }
}

const timesOf = ({ turns }: Measured) => turns.map(({ samples }) => samples.map(({ ms }) => ms))

/** The first build is this one, and the second, if any, the one to compare with. */
export const of = ({ kills, mode, nodes }: Options, transport: string, [own, other]: ReadonlyArray<Measured>) => ({
  mode,
  transport,
  nodes,
  kills,
  ...summarise(own!),
  against: other === undefined
    ? null
    : { ...Against.compare(other.name, timesOf(own!), timesOf(other)), ...summarise(other) }
})

export type Report = ReturnType<typeof of>

/** Whether this build lost nothing, regardless of the timings. */
export const isSound = ({ badExits, broken }: Report): boolean => broken.length + badExits === 0

const titleOf = (phase: Phase): string => phase === "firstTick" ? "first tick" : phase

const details = (name: string, { broken, inputs, slowest, timelineMs }: ReturnType<typeof summarise>) => [
  "",
  Figures.table([
    [`${name} (ms)`, ...phases.map(titleOf), "in all", "mostly"],
    ...(["p50", "p90"] as const).map((
      at
    ) => [at, ...phases.map((phase) => Figures.cell(timelineMs[phase][at])), "", ""]),
    ...slowest.map(({ kill, mostly, ms, phasesMs }) => [
      `slow: failure ${kill}`,
      ...phases.map((phase) => Figures.cell(phasesMs?.[phase] ?? null)),
      `${ms}`,
      mostly === null ? "not traced" : titleOf(mostly)
    ])
  ]),
  "",
  `inputs: ${inputs.checked} acknowledged and checked, ${inputs.lost} lost, ${inputs.doubled} duplicated`,
  `guarantees violated: ${broken.length}`,
  ...broken.map((what) => `  ${what}`)
]

export const describe = ({ against, ...report }: Report): string =>
  [
    `${report.nodes} nodes, ${report.kills} host failures (${report.mode}), linked by ${report.transport}`,
    "",
    Figures.table([
      Figures.titles("failover time (ms)"),
      Figures.row(report.mode, report.interregnumMs),
      ...(against === null ? [] : Against.rows(against)),
      ...(report.preemptionMs.samples > 0 ? [Figures.row("preemption", report.preemptionMs)] : [])
    ]),
    ...details("timeline", report),
    ...(report.mode === "handover"
      ? [`failovers of two ticks or more: ${report.ticksMissed}; non-zero exit codes: ${report.badExits}`]
      : []),
    ...(against === null ? [] : details(`timeline of ${against.name}`, against))
  ].join("\n")
