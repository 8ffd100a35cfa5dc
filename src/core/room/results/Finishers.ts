/** The players whom the rules have given a place with `ctx.finish`. They stay in the match, but play no more. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"

export const finishedIn = ({ game }: Pick<RoomState, "game">): NonNullable<Envelope["finished"]> =>
  (game as Envelope | null)?.finished ?? []

export const hasFinished = (room: Pick<RoomState, "game">, seat: number): boolean =>
  finishedIn(room).some(([one]) => one === seat)
