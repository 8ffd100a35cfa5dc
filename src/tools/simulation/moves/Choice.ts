/** Chooses the next moves in a position. */
import { Schema } from "effect"
import { check, stripped } from "../../../core/data/ClientValues.ts"
import type { Memories } from "../../../core/host/Bot.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import type { SeatInput } from "../../../core/room/Rules.ts"
import { hasJoined } from "../../../core/room/Secrets.ts"
import { mayMove } from "../../../core/room/Turns.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { idle, type Move, presentIn } from "./Move.ts"
import { pick, type Source } from "./Primitives.ts"
import type { Position } from "./Referee.ts"
import type { Values } from "./Values.ts"

export const isPlaying = ({ state: { match } }: Position): boolean => match === null || match.stage === "playing"

/** A player whose turn it is. A few moves come from anybody, for those that need no turn. */
const moverOf = (game: AnyGame, state: Position["state"], anybody: SeatId, random: Source): SeatId =>
  mayMove(game, state, anybody) || random() < 0.05
    ? anybody
    : pick(random, presentIn(state).filter((seat) => mayMove(game, state, seat))) ?? anybody

/** Mostly inputs and actions, and now and then anything else that reaches the rules. */
export const generated = (game: AnyGame, values: Values, position: Position, random: Source): Move => {
  const { privateViews, state, view } = position
  const present = presentIn(state)
  const player = pick(random, present)
  const absent = state.seats.find(({ awaySince }) => awaySince !== null)?.seat
  const action = (seat: SeatId | null): Move => {
    const action = values.action(random, [privateViews.get(seat), view])
    return action === undefined ? idle : { _tag: "action", seat, action }
  }
  const inputs = (): Move => ({
    _tag: "tick",
    inputs: (random() < 0.8 ? [player!] : present)
      .map((seat) => ({ seat, input: values.input(random, [privateViews.get(seat), view]) }))
      .filter(({ input }) => input !== undefined)
  })
  const answer = (): Move => {
    const value = random() < 0.8 ? values.answer(random) : undefined
    return { _tag: "answer", answer: value === undefined ? { ok: false, reason: "Refused." } : { ok: true, value } }
  }
  const all: ReadonlyArray<readonly [weight: number, isPossible: unknown, make: () => Move]> = [
    [60, player && game.Action, () => action(moverOf(game, state, player!, random))],
    [game.Input === Schema.Null ? 1 : 40, player, inputs],
    [8, true, () => idle],
    [4, game.has.spectatorMoves, () => action(null)],
    [30, !isPlaying(position), () => ({ _tag: "start" })],
    [1.5, true, () => ({ _tag: "join" })],
    [1, state.seats.length, () => ({ _tag: "left", seat: pick(random, state.seats)!.seat })],
    [1, player, () => ({ _tag: "away", seat: player! })],
    [15, absent, () => ({ _tag: "back", seat: absent! })],
    [20, pendingIn(state).length, answer],
    [4, state.time?.deadlineMs, () => ({ _tag: "deadline" })],
    [2, game.has.onWake, () => ({ _tag: "sleep", ms: pick(random, [1_000, 60_000, 3_600_000])! })]
  ]
  const possible = all.filter(([, isPossible]) => isPossible)
  let rest = random() * possible.reduce((sum, [weight]) => sum + weight, 0)
  return possible.find(([weight]) => {
    rest -= weight
    return rest <= 0
  })![2]()
}

export interface BotTurn {
  readonly moves: ReadonlyArray<Move>
  readonly memories: Memories
}

/** One tick in which the game's own bot plays every seat. It reaches positions that chance does not. */
export const ofBots = (game: AnyGame, position: Position, memories: Memories, random: Source): BotTurn => {
  const { privateViews, state, view } = position
  const bot = game.bot!
  const actions = [] as Array<Move>
  const inputs = [] as Array<SeatInput<unknown>>
  for (const seat of presentIn(state).filter((one) => hasJoined(state, one))) {
    try {
      const thought = bot({
        view,
        privateView: privateViews.get(seat),
        seat,
        mayMove: mayMove(game, state, seat),
        random,
        memory: memories.of(seat)
      })
      const action = thought.action === undefined
        ? ""
        : check("action", thought.action, game.Action, game.actionBytesMax)
      const input = thought.input === null ? "" : check("input", stripped(game.Input, thought.input), game.Input)
      if (typeof action !== "string") actions.push({ _tag: "action", seat, action: action.value })
      if (typeof input !== "string") inputs.push({ seat, input: input.value })
    } catch {
      // The simulation of the cluster reports a bot that fails.
    }
  }
  return { moves: [...actions, { _tag: "tick", inputs }], memories }
}
