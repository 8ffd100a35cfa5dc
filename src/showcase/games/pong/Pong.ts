import { Schema } from "effect"
import type { Context } from "../../../games/form/Context.ts"
import { game } from "../../../games/form/Game.ts"
import { withoutDraft } from "../../../games/form/Marks.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { hidingNothing, playing } from "../Bots.ts"
import { pongRules } from "./Board.ts"
import { pongBot } from "./Bot.ts"
import { internetLagMs } from "./LateHits.ts"
import { pongPlay } from "./Rules.ts"
import { PongInput, PongOptions, PongState, PongView } from "./Schemas.ts"

const { ahead, initial, join, leave, outcome, predict, step, view } = pongPlay

const shared = {
  name: "pong",
  version: 1,
  tickRate: pongRules.tickRate,
  State: PongState,
  Input: PongInput,
  View: PongView
}

const match = {
  Options: Schema.typeSchema(PongOptions),
  defaults: Schema.decodeSync(PongOptions)({}),
  internetDefaults: { lagMs: internetLagMs },
  players: ({ seats, seatsMax = seats }: PongOptions) => ({ min: seats, max: Math.max(seats, seatsMax) }),
  absence: ({ absence }: PongOptions) => absence
}

const endIfWon = (state: PongState, ctx: Context): PongState => {
  if (state.phase === "over") ctx.end({ winner: state.winner })
  return state
}

/** Pong, a game of matches for two to four players. Its options are `PongOptions`. */
export const Pong = hidingNothing(game({
  ...shared,
  ...match,
  setup: ({ options, seed }) => initial(seed, options),
  join: withoutDraft((state, { seat }) => join(state, seat as SeatId)),
  leave: withoutDraft((state, ctx) => endIfWon(leave(state, ctx.seat as SeatId), ctx)),
  step: withoutDraft((state, inputs, ctx) => endIfWon(step(state, inputs), ctx)),
  view,
  lobbyView: (options) => view(initial(0, options)),
  ahead,
  predict: (before, seat, inputs) => predict(before, seat as SeatId, inputs),
  scores: (state) => outcome(state).standings,
  bot: playing(pongBot),
  formerRules: [{ ...shared, ...pongPlay, match, seats: { min: pongRules.seatsMin, max: pongRules.seatsMax } }]
}))
