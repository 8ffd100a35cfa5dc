/** `hostless replay verify` and `diff`. Both end with 1 where they find something. */
import { Args, Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import * as Diff from "../../core/replay/Diff.ts"
import type { Replay } from "../../core/replay/Replay.ts"
import * as Verify from "../../core/replay/Verify.ts"
import type { Event } from "../../protocol/Event.ts"
import { readable } from "../../protocol/Ids.ts"
import * as Figures from "../bench/Figures.ts"
import * as ExitCode from "../ExitCode.ts"
import * as Files from "./Files.ts"

const { file, game, json } = Files

const options = {
  twice: Options.boolean("twice").pipe(
    Options.withDescription("folds everything once more, saving and loading the state at each snapshot")
  ),
  allowGaps: Options.boolean("allow-gaps").pipe(
    Options.withDescription("believes the next snapshot where the recording node had missed events, as after a split")
  )
}

const soundness = ({ segments }: Replay, allowGaps: boolean): string => {
  const from = segments[0]!.from!
  return `Sound: ticks ${from.clock} to ${segments.at(-1)!.clock} and the outcome follow from the inputs${
    allowGaps ? ", gaps apart" : ""
  }.`
    + (Verify.isOpening(from) ? "" : " The recording began after the room did: nothing proves its first state.")
}

export const verify = Command.make("verify", { file, game, ...options, json }, (given) =>
  Effect.gen(function*() {
    const { game, replay } = yield* Files.read(given.file, given.game)
    const flaw = Verify.verify(game, replay, given)
    const advice = flaw?.kind === "gap" ? " --allow-gaps checks the rest." : ""
    const words = flaw === null ? soundness(replay, given.allowGaps) : readable(flaw.detail) + advice
    yield* Figures.tell(given, () => words, () => flaw === null)({ flaw })
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription(
      "Folds a replay by the rules, and names the first tick at which anything is not as recorded."
    )
  )

const brief = (value: unknown): string => readable(JSON.stringify(value) ?? "–").slice(0, 60)

const wordsOf = (event: Event): string =>
  event._tag !== "tick"
    ? event._tag
    : event.inputs.map(([seat, , input]) => `seat ${seat}: ${brief(input)}`).join(", ") || "none"

const describe = (sides: ReadonlyArray<string>, { events, fields, fieldsAt, generator, tick }: Diff.Parting): string =>
  `They part at tick ${tick}.${
    fieldsAt === tick ? "" : ` The fields are those of the next snapshot, at tick ${fieldsAt}.`
  }\n\n`
  + Figures.table([
    ["", ...sides],
    ["inputs", ...events.map(wordsOf)],
    ["generator before", brief(generator.before), brief(generator.before)],
    ["generator after", ...generator.after.map(brief)],
    ...fields.map(({ a, b, path }) => [readable(path), brief(a), brief(b)])
  ])

const other = Args.text({ name: "other" }).pipe(
  Args.withDescription(
    "another node's replay of that room; none where the file is a node's report of a state that differed"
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
    if (parting === null) return yield* new Files.ReplayError({ detail: "Name a second replay to compare it with." })
    if (parting === "unrelated") {
      return yield* new Files.ReplayError({ detail: "They have no tick of one room in common." })
    }
    const sides = second === null ? ["this node", "its host"] : [given.file, second]
    const words = parting === "same" ? "They are the same as far as both go." : describe(sides, parting)
    yield* Figures.tell(given, () => words, () => parting === "same")({ parting: parting === "same" ? null : parting })
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Names the tick at which two replays part, its inputs, and the first fields that differ.")
  )
