/**
 * Whose turn it is, and which moves are late. The rules keep the turn in their envelope. The room adds the events at which
 * play and the turn began, and each move names the last event that its player had seen.
 */
import { lateReasons } from "../../protocol/Action.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Seq } from "../../protocol/Ids.ts"
import type { Envelope, Turn } from "../../protocol/RuleEnvelope.ts"
import { isFinished } from "./BackendRecord.ts"
import { isOn } from "./Match.ts"
import { hasFinished } from "./results/Finishers.ts"
import type { AnyRules, MoveScope } from "./Rules.ts"

type Rules = Pick<AnyRules, "has">

/** Undefined unless the game has turns and is being played. */
export const turnIn = ({ has }: Rules, room: RoomState): Turn | undefined =>
  has.turns && (room.match === null ? !isFinished(room) : isOn(room.match)) ? (room.game as Envelope).turn : undefined

export const moversOf = ({ isOver, waiting }: Turn): Turn["waiting"] => isOver ? [] : waiting

export const waitsFor = (turn: Turn | undefined, seat: number): boolean =>
  turn !== undefined && moversOf(turn).some((one) => one === seat)

/** The turn after this player has finished or left. */
export const withoutMover = (turn: Turn, seat: number | null): Turn => {
  const waiting = turn.waiting.filter((one) => one !== seat)
  return waiting.length === turn.waiting.length
    ? turn
    : { ...turn, waiting, ...waiting.length === 0 && { isOver: true } }
}

/** Without a turn, everybody who has not finished may move. */
export const mayMove = (rules: Rules, room: RoomState, seat: number): boolean => {
  const turn = turnIn(rules, room)
  return turn === undefined ? !hasFinished(room, seat) : waitsFor(turn, seat)
}

/** Why a move is late, or null. `seen` is the last event that its player had seen when making it. */
export const lateness = ({ began }: RoomState, scope: MoveScope, seen: Seq): string | null => {
  if (began === undefined || scope === "room") return null
  if (seen < (began.play ?? 0)) return lateReasons.play
  return scope === "turn" && seen < began.turn ? lateReasons.turn : null
}

export const turnBegun = ({ began, seq }: RoomState): Pick<RoomState, "began"> => (
  { began: { play: began === undefined ? 0 as Seq : began.play, turn: seq } }
)

/** A new game has been set up. No move is late in the part of a log that has no date. */
export const gameBegun = ({ dated, match, seq }: RoomState): Pick<RoomState, "began"> =>
  dated === undefined ? {} : { began: { play: match?.stage === "countdown" ? null : seq, turn: seq } }
