/** `hostless replay show`: the events of a match, or one player's inputs and their results. */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { marksOf } from "../../../core/diagnosis/replay/Marks.ts"
import * as Replay from "../../../core/diagnosis/replay/Replay.ts"
import { ReplayCursor } from "../../../core/diagnosis/replay/ReplayCursor.ts"
import { standingsOf } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { readable } from "../../../protocol/Ids.ts"
import { timeOf } from "../../../protocol/Showing.ts"
import { english } from "../../../showcase/page/words/English.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import * as Files from "./Files.ts"

interface Line {
  readonly tick: number
  readonly what: string
}

function* interventionsOf(game: AnyGame, { segments }: Replay.Replay): Generator<Line> {
  for (const { event, state: { clock: tick } } of Replay.applied(game, segments)) {
    if (event._tag === "suspended") yield { tick, what: `The room was suspended, because ${event.rule} failed` }
    if (event._tag === "resumed") {
      yield { tick, what: `The room resumed${event.repair ? " with a repaired state" : ""}` }
    }
    if (event._tag === "removed") yield { tick, what: "The backend removed a player" }
    if (event._tag === "finished") yield { tick, what: "The backend ended the match" }
    if (event._tag === "restarted") yield { tick, what: "The game was started again" }
  }
}

const summary = (game: AnyGame, replay: Replay.Replay): ReadonlyArray<Line> => {
  const end = new ReplayCursor(game, replay).seek(Infinity)
  const marks = [...marksOf(game, replay)].filter((mark) => mark !== null).filter(({ kind }) => kind !== "point")
  const nameOf = (seat: number) => end.seats.find((one) => one.seat === seat)?.profile.name
  const standings = standingsOf(game, end).map(({ gamesWon, score, seat }) =>
    `${nameOf(seat)} ${score} (${gamesWon} won)`
  )
  const players = standings.length > 0 ? standings : end.seats.map(({ profile }) => profile.name)
  return [
    { tick: replay.segments[0]!.from!.clock, what: `${game.name}, version ${game.version}, in room ${end.room}` },
    ...[
      ...marks.map(({ clock, kind, who }) => ({ tick: clock, what: english.replay.marks[kind](who) })),
      ...interventionsOf(game, replay)
    ].sort((a, b) => a.tick - b.tick),
    { tick: end.clock, what: `The end: ${players.join(", ") || "no players"}` }
  ]
}

function* actionsOf(game: AnyGame, { segments }: Replay.Replay, player: string): Generator<Line> {
  let score = 0
  for (const { before, event, state } of Replay.applied(game, segments)) {
    const own = (event._tag === "left" ? before : state).seats.find(({ profile }) => profile.name === player)?.seat
    if (own === undefined) continue
    const tick = state.clock
    if ("seat" in event && event.seat === own) yield { tick, what: event._tag === "acted" ? event.act : event._tag }
    if (event._tag === "actions" && event.by === own) {
      const failed = new Map(event.failed)
      for (const [at, action] of event.actions.entries()) {
        yield {
          tick,
          what: failed.has(at)
            ? `failed action: ${JSON.stringify(failed.get(at))}`
            : `action: ${JSON.stringify(action)}`
        }
      }
    }
    for (const [seat, number, input] of event._tag === "tick" ? event.inputs : []) {
      if (seat === own) {
        yield { tick, what: `${number === 0 ? "by a bot" : `input ${number}`}: ${JSON.stringify(input)}` }
      }
    }
    const now = standingsOf(game, state).find(({ seat }) => seat === own)?.score ?? score
    if (now !== score) yield { tick, what: `score ${score} → ${now}` }
    score = now
  }
}

/** The player with exactly this name, or else the only one whose name differs in letter case or normalisation alone. */
const playerNamed = (game: AnyGame, { segments }: Replay.Replay, typed: string): string => {
  const fold = (name: string) => name.normalize("NFC").toLowerCase()
  const names = new Set<string>()
  for (const { state } of Replay.applied(game, segments)) for (const { profile } of state.seats) names.add(profile.name)
  const alike = [...names].filter((name) => fold(name) === fold(typed))
  return alike.length === 1 ? alike[0]! : typed
}

const player = OptionChecks.optional(
  Options.text("player"),
  "NAME",
  "lists this player's inputs and their results"
)

export const show = Command.make(
  "show",
  { file: Files.file, game: Files.game, player, json: Files.json },
  (given) =>
    Effect.gen(function*() {
      const { replay, rules: game } = yield* Files.readAnyway(given.file, given.game)
      const lines = Option.isSome(given.player)
        ? [...actionsOf(game, replay, playerNamed(game, replay, given.player.value))]
        : summary(game, replay)
      if (lines.length === 0) {
        return yield* new Files.ReplayError({
          detail: "No player of that name appears in this replay. Run without --player to see all names."
        })
      }
      const textOf = ({ tick, what }: Line) =>
        `${timeOf(tick, game.tickRate).padStart(8)}  ${`tick ${tick}`.padEnd(12)} ${readable(what)}`
      yield* Console.log(given.json ? JSON.stringify(lines, null, 2) : lines.map(textOf).join("\n"))
    }).pipe(Effect.catchAll(ExitCode.complain))
).pipe(
  Command.withDescription("Summarises a replay, or lists one player's inputs.")
)
