/** `hostless replay verify` and `diff`. Both exit with code 1 if they find a difference. */
import { Args, Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import { gameFor } from "../../../core/diagnosis/replay/Changes.ts"
import * as Diff from "../../../core/diagnosis/replay/Diff.ts"
import type { Part } from "../../../core/diagnosis/replay/Parts.ts"
import * as Replay from "../../../core/diagnosis/replay/Replay.ts"
import * as Verify from "../../../core/diagnosis/replay/Verify.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { isSame, rulesOf } from "../../../core/host/RulesId.ts"
import { withSecret } from "../../../core/room/context/Generators.ts"
import { hashOf } from "../../../core/room/Recorded.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { shifted } from "../../../core/room/Suspended.ts"
import { read } from "../../../core/storage/journal/Records.ts"
import { entryAfter } from "../../../core/storage/journal/Segment.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migrate, migratesFrom } from "../../../games/Migrate.ts"
import type { Event } from "../../../protocol/Event.ts"
import { readable } from "../../../protocol/Ids.ts"
import { isReader, migratedBy } from "../../../upgrade/FormerRules.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as Figures from "../../cli/Figures.ts"
import * as Files from "./Files.ts"

interface Verdict {
  readonly version: number
  /** The part's first and last tick, or null if it has none that can be read. */
  readonly ticks: readonly [from: number, to: number] | null
  /** What the first state has been checked against: the opening of the room, the part before it, or nothing. */
  readonly start: "opening" | "migration" | "edit" | "unverified"
  /** The version that the first state was migrated from, if any. */
  readonly migratedFrom: number | null
  readonly flaw: Verify.Flaw | null
}

interface End {
  readonly version: number
  readonly state: RoomState
}

/** A part's first and last tick, or null if it has none. */
const ticksIn = (bytes: Uint8Array): readonly [from: number, to: number] | null => {
  const { records } = read(null, bytes)
  const first = records.find((record) => record._tag === "snapshot")
  const last = records.findLast((record) => record._tag === "segment")
  return first === undefined || last === undefined ? null : [first.state.clock, last.segment.clock]
}

const endOf = (game: AnyGame, { segments }: Replay.Replay): RoomState =>
  [...Replay.applied(game, segments.slice(segments.findLastIndex(({ from }) => from !== null)))].at(-1)!.state

/** The state with which the game continues from the end of the part before, or why it cannot. */
const continued = (game: AnyGame, { state: last, version }: End, first: RoomState): RoomState | string => {
  const missing = `Version ${game.version} has no migration from version ${version}.`
  if (isReader(game)) {
    const state = attempt(() => migratedBy(game, version, last))
    return state instanceof Failed ? `The migration from version ${version} threw ${state.thrown}` : state ?? missing
  }
  const stored = upgradeRoom(last, game, null)
  // The room may have gained its secret here, and only the log knows which.
  const { secret } = first
  const state = secret === undefined ? stored : withSecret(game, stored, () => secret)
  if (version === game.version) return state
  // No time passes in a room that waits for a correction.
  const time = state.time && first.time && shifted(state.time, first.time.elapsedMs - state.time.elapsedMs)
  // A migration derives the room's generator from its place in the log, which moves on while the room waits for a correction.
  return migratesFrom(game, version)
    ? migrate(game, version, { ...state, ...time && { time }, seq: first.migrated?.seq ?? state.seq })
    : missing
}

const migrationFlaw = (game: AnyGame, end: End, first: RoomState): Verify.Flaw | null => {
  const { version } = end
  const next = continued(game, end, first)
  if (typeof next !== "string" && hashOf(next) === hashOf(first)) return null
  const detail = typeof next === "string"
    ? next
    : `At tick ${first.clock} the migration from version ${version} produces a different state from the recorded one.`
  return { kind: "rules", tick: first.clock, detail }
}

const gapBefore = ({ state, version }: End, { clock }: RoomState): Verify.Flaw => ({
  kind: "gap",
  tick: state.clock + 1,
  detail: `Tick ${clock} does not follow from tick ${state.clock} of version ${version}: the node missed events.`
})

/** A room that was suspended for its migration has further entries between two parts, so only `isAdjacent` rules out a gap. */
const seamFlaw = (game: AnyGame, end: End, first: RoomState, isAdjacent: boolean): Verify.Flaw | null => {
  const flaw = migrationFlaw(game, end, first)
  return flaw === null || isAdjacent ? flaw : gapBefore(end, first)
}

const withAdvice = (game: AnyGame, { segments }: Replay.Replay, flaw: Verify.Flaw | null): Verify.Flaw | null => {
  if (flaw?.kind !== "rules") return flaw
  const { rules } = (segments.findLast(({ from }) => from !== null && from.clock < flaw.tick) ?? segments[0]!).from!
  const advice = "Other code of this version played there. Give that file too with --game, for export and for verify."
  return rules === undefined || isSame(rules, rulesOf(game)) ? flaw : { ...flaw, detail: `${flaw.detail} ${advice}` }
}

/** Verifies each part of a replay with its own version of the game, and each migration between two parts. */
export const verifyAll = (
  games: ReadonlyArray<AnyGame>,
  parts: ReadonlyArray<Part>,
  options: Verify.Options
): ReadonlyArray<Verdict> => {
  let before: End | null = null
  return parts.map(({ bytes, header: { game: name, version }, rules }): Verdict => {
    const end = before
    before = null
    const game = gameFor(games.filter((one) => one.name === name), rules)
    const replay = game === undefined ? null : Replay.decode(game, bytes)
    if (game === undefined || replay === null || replay instanceof Replay.NoReplay) {
      const ticks = ticksIn(bytes)
      const detail = replay instanceof Replay.NoReplay
        ? `The part ${replay.detail}.`
        : `Not verified. Add --game with the file of version ${version}.`
      const flaw: Verify.Flaw = { kind: "unreadable", tick: ticks?.[0] ?? 0, detail }
      return { version, ticks, start: "unverified", migratedFrom: null, flaw }
    }
    const first = replay.segments[0]!.from!
    const { migrated, seq } = first
    const isMigrated = migrated !== undefined && [seq, entryAfter(first)].includes(migrated.seq)
    const seam = end && seamFlaw(game, end, first, isMigrated && migrated.seq === end.state.seq)
    const follows = end !== null && seam?.kind !== "gap"
    const own = withAdvice(game, replay, Verify.verify(game, replay, options))
    if (own === null && parts.length > 1) before = { version, state: endOf(game, replay) }
    const start = !follows
      ? Verify.isOpening(first) ? "opening" : "unverified"
      : end.version === version
      ? "edit"
      : "migration"
    const migratedFrom = start === "migration" ? end!.version : isMigrated ? migrated.from : null
    const flaw = (follows || options.allowGaps !== true ? seam : null) ?? own
    return { version, ticks: [first.clock, replay.segments.at(-1)!.clock], start, migratedFrom, flaw }
  })
}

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
    const { replay, rules: game } = yield* Files.readAnyway(given.file, given.game)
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
