import { game } from "../../../games/form/Game.ts"
import { withoutDraft } from "../../../games/form/Marks.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { hidingNothing, playing } from "../Bots.ts"
import { raftianRules } from "./Board.ts"
import { raftianBot } from "./Bot.ts"
import { raftianPlay } from "./Rules.ts"
import { RaftianInput, RaftianState } from "./Schemas.ts"

const { away, back, initial, join, leave, outcome, step } = raftianPlay

const shared = {
  name: "raftian",
  version: 1,
  tickRate: raftianRules.tickRate,
  ordering: "committed" as const,
  State: RaftianState,
  Input: RaftianInput
}

/** Raftian, a game for 1 to 8 players in which every attack is committed to a Raft log. It has no options. */
export const Raftian = hidingNothing(game({
  ...shared,
  players: { max: raftianRules.seatsMax },
  setup: initial,
  join: withoutDraft((state, { name, player, seat }) =>
    join(state, seat as SeatId, { name, color: player(seat).color })
  ),
  leave: withoutDraft((state, { seat }) => leave(state, seat as SeatId)),
  away: withoutDraft((state, { seat }) => away(state, seat as SeatId)),
  back: withoutDraft((state, { seat }) => back(state, seat as SeatId)),
  step: withoutDraft((state, inputs) => step(state, inputs)),
  scores: (state) => outcome(state).standings,
  roundWinner: (state) => outcome(state).winner,
  bot: playing(raftianBot),
  formerRules: [{ ...shared, ...raftianPlay, seats: { min: raftianRules.seatsMin, max: raftianRules.seatsMax } }]
}))
