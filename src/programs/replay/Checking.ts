/** `hostless replay verify` and `diff`. Both exit with code 1 if they find a difference. */
import { Args, Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import * as Diff from "../../core/replay/Diff.ts"
import type { Event } from "../../protocol/Event.ts"
import { readable } from "../../protocol/Ids.ts"
import * as ExitCode from "../ExitCode.ts"
import * as Figures from "../Figures.ts"
import * as Files from "./Files.ts"
import { type Verdict, verifyAll } from "./Versions.ts"

const { file, game, json } = Files

const options = {
  twice: Options.boolean("twice").pipe(
    Options.withDescription("replays everything a second time, saving and loading the state at each snapshot")
  ),
  allowGaps: Options.boolean("allow-gaps").pipe(
    Options.withDescription(
      "trusts the next snapshot wherever the recording node missed events, for example after a network split"
    )
  )
}

const wordsOf = ({ flaw, migratedFrom, start, ticks }: Verdict, allowGaps: boolean): string => {
  if (flaw !== null) return readable(flaw.detail) + (flaw.kind === "gap" ? " Add --allow-gaps to check the rest." : "")
  const first = start === "opening" || start === "edit"
    ? ""
    : start === "migration"
    ? ` So does the migration from version ${migratedFrom}.`
    : migratedFrom === null
    ? " Its first state cannot be verified, because the recording started late or the backend opened the room."
    : ` Its first state was migrated from version ${migratedFrom}, and cannot be verified without that part.`
  const gaps = allowGaps ? ", apart from gaps" : ""
  return `OK: ticks ${ticks![0]} to ${ticks![1]} and the outcome match the recorded inputs${gaps}.${first}`
}

const headingOf = (name: string, { ticks, version }: Verdict): string =>
  `${ticks === null ? "A part needs" : `Ticks ${ticks[0]} to ${ticks[1]} need`} version ${version} of ${name}.`

export const verify = Command.make(
  "verify",
  { file, game: Files.gameFiles, ...options, json },
  (given) =>
    Effect.gen(function*() {
      const { game, games, parts } = yield* Files.readParts(given.file, given.game)
      const verdicts = verifyAll(games, parts, given)
      const flaw = verdicts.find((verdict) => verdict.flaw !== null)?.flaw ?? null
      const words = verdicts.map((verdict) =>
        (parts.length === 1 ? "" : `${headingOf(game.name, verdict)}\n  `) + wordsOf(verdict, given.allowGaps)
      )
      yield* Figures.printReport(given, () => words.join("\n"), () => flaw === null)({ flaw, parts: verdicts })
    }).pipe(Effect.catchAll(ExitCode.complain))
).pipe(
  Command.withDescription(
    "Runs a replay's inputs through the rules and reports the first tick that differs from the recording."
  )
)

const brief = (value: unknown): string => readable(JSON.stringify(value) ?? "–").slice(0, 60)

const inputsOf = (event: Event): string =>
  event._tag !== "tick"
    ? event._tag
    : event.inputs.map(([seat, , input]) => `seat ${seat}: ${brief(input)}`).join(", ") || "none"

const describe = (sides: ReadonlyArray<string>, { events, fields, fieldsAt, generator, tick }: Diff.Parting): string =>
  `The replays diverge at tick ${tick}.${
    fieldsAt === tick ? "" : ` The fields shown are from the next snapshot, at tick ${fieldsAt}.`
  }\n\n`
  + Figures.table([
    ["", ...sides],
    ["inputs", ...events.map(inputsOf)],
    ["generator before", brief(generator.before), brief(generator.before)],
    ["generator after", ...generator.after.map(brief)],
    ...fields.map(({ a, b, path }) => [readable(path), brief(a), brief(b)])
  ])

const other = Args.text({ name: "other" }).pipe(
  Args.withDescription(
    "another node's replay of the same room; omit it if the first file is a desync report"
  ),
  Args.optional
)

export const diff = Command.make("diff", { file, other, game, json }, (given) =>
  Effect.gen(function*() {
    const { game, replay } = yield* Files.readAnyway(given.file, given.game)
    const second = Option.getOrNull(given.other)
    const parting = second === null
      ? replay.desync && Diff.ofDesync(replay.desync)
      : Diff.diff(game, replay, (yield* Files.readAnyway(second, given.game)).replay)
    if (parting === null) return yield* new Files.ReplayError({ detail: "Give a second replay to compare with." })
    if (parting === "unrelated") {
      return yield* new Files.ReplayError({ detail: "The replays have no room and tick in common." })
    }
    const sides = second === null ? ["this node", "its host"] : [given.file, second]
    const words = parting === "same" ? "The replays are identical where they overlap." : describe(sides, parting)
    yield* Figures.printReport(given, () => words, () => parting === "same")({
      parting: parting === "same" ? null : parting
    })
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Shows the tick at which two replays diverge, its inputs and the first fields that differ.")
  )
