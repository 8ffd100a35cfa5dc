/** What players can do to a room. Unlike an event, a move still makes sense when the moves before it are removed. */
import { forTest } from "../../../core/data/SecretRandom.ts"
import { parsed } from "../../../core/room/Actions.ts"
import * as Match from "../../../core/room/Match.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import { playerColors } from "../../../core/room/PlayerColors.ts"
import type { Draft, RoomState } from "../../../core/room/Room.ts"
import type { Answer, SeatInput } from "../../../core/room/Rules.ts"
import * as Seats from "../../../core/room/Seats.ts"
import { hasSecrets } from "../../../core/room/Secrets.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { type AppliedInput, currentEdition } from "../../../protocol/Event.ts"
import { type InputNumber, mainRoom, PeerId, type SeatId, type TokenHash } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"

export type Move =
  /** Opens the room and seats its players. It also starts the match, unless there is something to do in the lobby. */
  | { readonly _tag: "open"; readonly seed: number; readonly players: number; readonly options: RoomOptions | null }
  | { readonly _tag: "join" | "start" | "deadline" }
  | { readonly _tag: "left" | "away" | "back" | "ready"; readonly seat: SeatId }
  /** The seat of a spectator is null. */
  | { readonly _tag: "action"; readonly seat: SeatId | null; readonly action: unknown }
  | { readonly _tag: "tick"; readonly inputs: ReadonlyArray<SeatInput<unknown>> }
  | { readonly _tag: "sleep"; readonly ms: number }
  | { readonly _tag: "answer"; readonly answer: Answer<unknown> }

export const idle: Move = { _tag: "tick", inputs: [] }

export const isIdle = (move: Move | undefined): boolean => move?._tag === "tick" && move.inputs.length === 0

export const host = PeerId.make("00000000-0000-4000-8000-000000000000")

/** Actions need a sender to get a receipt, which has the reason for a refusal. */
const sender = "e".repeat(64) as TokenHash

export const presentIn = ({ seats }: RoomState): ReadonlyArray<SeatId> =>
  seats.filter(({ awaySince }) => awaySince === null).map(({ seat }) => seat)

const joining = (game: AnyGame, state: RoomState): ReadonlyArray<Draft> => {
  const { match, nextSeat, options } = state
  const profile = { name: `Player ${nextSeat}`, color: playerColors[(nextSeat - 1) % playerColors.length]! }
  const taker = { tokenHash: `${nextSeat}`.padStart(64, "0") as TokenHash, profile, node: host }
  const drafts = Seats.fresh(state, taker, Seats.limit(game, options), () => true)
  return typeof drafts === "string" || !Seats.admits(game, match) ? [] : drafts
}

function* starting(now: () => RoomState): Generator<Draft> {
  if (now().match === null) return
  // Everybody gets ready, and then votes.
  for (const seat of [...presentIn(now()), ...presentIn(now())]) {
    const due = Match.due(now().match!, seat, true)
    if (due !== null) yield { _tag: "acted", seat, ...due }
  }
  while (now().match!.until !== null) yield { _tag: "tick", inputs: [] }
}

const ticking = (game: AnyGame, state: RoomState, given: ReadonlyArray<SeatInput<unknown>>): ReadonlyArray<Draft> => {
  const inputs = state.seats.flatMap(({ awaySince, lastInput, seat }) =>
    given.filter((one) => one.seat === seat && awaySince === null)
      .map(({ input }, at): AppliedInput => [seat, lastInput + 1 + at as InputNumber, input])
  )
  return game.ordering === "committed" && inputs.length === 0 ? [] : [{ _tag: "tick", inputs }]
}

/** Returns the events of a move, or none if no host would log them now. Apply each before asking for the next. */
export function* draftsOf(game: AnyGame, move: Move, now: () => RoomState, openedAtMs: number): Generator<Draft> {
  if (move._tag === "open") {
    const { options, players, seed } = move
    const secret = hasSecrets(game) && { secret: forTest(seed).key }
    const salt = game.Effect && { salt: "0".repeat(32) }
    yield {
      _tag: "opened",
      room: mainRoom,
      seed,
      isTried: true,
      dateMs: openedAtMs,
      edition: currentEdition,
      ...secret,
      ...salt,
      ...options && { options }
    }
    if (now().time !== undefined) yield { _tag: "timed", atMs: openedAtMs }
    for (let count = 0; count < players; count++) yield* joining(game, now())
    // Otherwise the search chooses when to start.
    return yield* game.definition.lobby?.moves === undefined ? starting(now) : []
  }
  const state = now()
  const record = "seat" in move ? state.seats.find(({ seat }) => seat === move.seat) : undefined
  const isPresent = record?.awaySince === null
  switch (move._tag) {
    case "join":
      return yield* joining(game, state)
    case "start":
      return yield* starting(now)
    case "tick":
      return yield* ticking(game, state, move.inputs)
    case "action":
      if (isPresent || move.seat === null) {
        yield {
          _tag: "actions",
          by: move.seat ?? "Spectator",
          actions: [parsed(game, move.action)],
          batch: { sender, number: state.seq }
        }
      }
      return
    case "left":
    case "away":
      if (move._tag === "left" ? record : isPresent) yield { _tag: move._tag, seat: move.seat }
      return
    case "ready": {
      const due = isPresent && state.match !== null ? Match.due(state.match, move.seat, true) : null
      if (due !== null) yield { _tag: "acted", seat: move.seat, ...due }
      return
    }
    case "back":
      if (record && !isPresent) yield { _tag: "back", seat: move.seat, node: host }
      return
    case "answer":
      for (const { key } of pendingIn(state).slice(0, 1)) yield { _tag: "settled", key, answer: move.answer }
      return
    case "deadline":
    case "sleep": {
      const { deadlineMs, elapsedMs } = state.time!
      const untilMs = move._tag === "sleep" ? elapsedMs + move.ms : deadlineMs
      // A room does not skip less than a second.
      if (untilMs !== null) {
        yield { _tag: "timed", atMs: openedAtMs + Math.ceil(Math.max(untilMs, elapsedMs + 999)) + 1 }
      }
    }
  }
}
