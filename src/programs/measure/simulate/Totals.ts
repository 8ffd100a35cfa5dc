/** The combined results of many runs, in seed order. They can be saved to a file, so that a long job can be resumed. */
import { Effect, Schema } from "effect"
import { existsSync, renameSync, writeFileSync } from "node:fs"
import { DetailedError } from "../../../services/node/DetailedError.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as InputFile from "../../cli/InputFile.ts"
import type { Ran, Setup, Surveyed } from "./Protocol.ts"

export class TotalsError extends DetailedError<TotalsError>()("TotalsError", {}) {}

const Finding = Schema.Struct({
  seed: Schema.String,
  promise: Schema.String,
  detail: Schema.String,
  atMs: Schema.Number,
  shrunk: Schema.optionalWith(
    Schema.Struct({
      opening: Schema.String,
      moves: Schema.Array(Schema.String),
      tried: Schema.Number,
      recording: Schema.NullOr(Schema.String)
    }),
    { exact: true }
  )
})

const Kept = Schema.Struct({
  /** Only runs with the same setup can be combined. */
  setup: Schema.String,
  firstSeed: Schema.String,
  runs: Schema.NonNegativeInt,
  simulatedMs: Schema.Number,
  /** Real time spent, summed over all invocations. */
  wallMs: Schema.Number,
  fired: Schema.Record({ key: Schema.String, value: Schema.Number }),
  findings: Schema.Array(Finding),
  survey: Schema.optionalWith(
    Schema.Struct({
      moves: Schema.Record({
        key: Schema.String,
        value: Schema.Struct({ tried: Schema.Number, accepted: Schema.Number, reason: Schema.NullOr(Schema.String) })
      }),
      deadEnd: Schema.NullOr(Schema.Array(Schema.String)),
      warnings: Schema.optionalWith(Schema.Array(Schema.String), { exact: true })
    }),
    { exact: true }
  ),
  /** With an upgrade: the runs in which the new version continued the old one's match. */
  migrated: Schema.optionalWith(Schema.NonNegativeInt, { exact: true })
})

/** Covers consecutive seeds, starting at `firstSeed`. */
export interface Totals extends Schema.Schema.Type<typeof Kept> {}

export const none = (setup: Setup, firstSeed: bigint): Totals => ({
  setup: JSON.stringify(setup),
  firstSeed: String(firstSeed),
  runs: 0,
  simulatedMs: 0,
  wallMs: 0,
  fired: {},
  findings: []
})

const combined = (before: Surveyed | undefined, added: Surveyed): Surveyed => {
  const moves = new Map(Object.entries(before?.moves ?? {}))
  for (const [name, { accepted, reason, tried }] of Object.entries(added.moves)) {
    const sum = moves.get(name) ?? { tried: 0, accepted: 0, reason }
    moves.set(name, { tried: sum.tried + tried, accepted: sum.accepted + accepted, reason: sum.reason ?? reason })
  }
  // Runs find one mistake at different indexes.
  const all = [...added.warnings ?? [], ...before?.warnings ?? []]
  const warnings = [...new Map(all.map((warning) => [warning.replace(/\d+/g, ""), warning])).values()]
  return { moves: Object.fromEntries(moves), deadEnd: before?.deadEnd ?? added.deadEnd, warnings }
}

export const add = (totals: Totals, ran: Ran): Totals => {
  const fired = { ...totals.fired }
  for (const [kind, times] of Object.entries(ran.fired)) fired[kind] = (fired[kind] ?? 0) + times
  return {
    ...totals,
    runs: totals.runs + 1,
    simulatedMs: totals.simulatedMs + ran.simulatedMs,
    fired,
    ...(ran.survey !== undefined && { survey: combined(totals.survey, ran.survey) }),
    ...(ran.hasMigrated !== undefined && { migrated: (totals.migrated ?? 0) + Number(ran.hasMigrated) }),
    findings: ran.finding === null ? totals.findings : [...totals.findings, { seed: ran.seed, ...ran.finding }]
  }
}

/** A run in which generated moves make a rule fail ends before its cluster starts. */
export const clusterRuns = ({ findings, runs }: Totals): number => runs - findings.filter(({ shrunk }) => shrunk).length

/** Loads saved totals, or returns `fresh` if the file does not exist. Fails if they have a different setup. */
export const load = (path: string, fresh: Totals): Effect.Effect<Totals, TotalsError> =>
  Effect.gen(function*() {
    if (!existsSync(path)) return fresh
    const text = yield* InputFile.readText(path, { kind: "a --resume file", megabytesMax: 64 }).pipe(
      Effect.mapError((detail) => new TotalsError({ detail }))
    )
    const kept = yield* Schema.decodeUnknown(Schema.parseJson(Kept))(text).pipe(
      Effect.mapError(() =>
        new TotalsError({ detail: `${path} is not a file of saved runs. Pass another file to --resume.` })
      )
    )
    if (kept.setup !== fresh.setup || kept.firstSeed !== fresh.firstSeed) {
      return yield* new TotalsError({
        detail:
          `${path} holds runs with different options, starting at seed ${kept.firstSeed} (${kept.setup}). Use the same `
          + "options, or pass another file to --resume."
      })
    }
    return kept
  })

/** Writes the file atomically. */
export const save = (path: string, totals: Totals): Effect.Effect<void, TotalsError> =>
  Effect.try({
    try: () => {
      writeFileSync(`${path}.new`, JSON.stringify(totals, null, 2))
      renameSync(`${path}.new`, path)
    },
    catch: (error) => new TotalsError({ detail: ExitCode.unwritable(path, error, "--resume") })
  })
