import { game } from "../../../games/form/Game.ts"
import { withoutDraft } from "../../../games/form/Marks.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { hidingNothing, playing } from "../Bots.ts"
import { gatherBot } from "./Bot.ts"
import { gatherRules } from "./Field.ts"
import { gatherPlay } from "./Rules.ts"
import { GatherInput, GatherState, GatherView } from "./Schemas.ts"

const { ahead, away, back, initial, join, leave, outcome, predict, step, view } = gatherPlay

const shared = {
  name: "gather",
  version: 2,
  tickRate: gatherRules.tickRate,
  State: GatherState,
  Input: GatherInput,
  View: GatherView
}

/** Gather, a drop-in game for 1 to 16 players who race to collect items and steal them from each other. It has no options. */
export const Gather = hidingNothing(game({
  ...shared,
  startsAfreshAt: 2,
  players: { max: gatherRules.seatsMax },
  setup: ({ seed }) => initial(seed),
  join: withoutDraft((state, { seat }) => join(state, seat as SeatId)),
  leave: withoutDraft((state, { seat }) => leave(state, seat as SeatId)),
  away: withoutDraft((state, { seat }) => away(state, seat as SeatId)),
  back: withoutDraft((state, { seat }) => back(state, seat as SeatId)),
  step: withoutDraft((state, inputs) => step(state, inputs)),
  view,
  ahead,
  predict: (before, seat, inputs) => predict(before, seat as SeatId, inputs),
  scores: (state) => outcome(state).standings,
  roundWinner: (state) => outcome(state).winner,
  bot: playing(gatherBot),
  formerRules: [{ ...shared, ...gatherPlay, seats: { min: 1, max: gatherRules.seatsMax } }]
}))
