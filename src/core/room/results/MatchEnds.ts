/** Reads the result of a match for those who only show it. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { MatchEnd } from "../../../protocol/Match.ts"
import type { MatchResult, ShownResult } from "../../../protocol/Results.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"
import { isFinished } from "../BackendRecord.ts"
import type { AnyRules } from "../Rules.ts"
import { endOf, winnersOf, withPlaces } from "./Winners.ts"

const shown = /* @__PURE__ */ new WeakMap<MatchResult, ShownResult>()

/** It keeps its identity, so that views do not compare it again. */
const withoutAccounts = (result: MatchResult): ShownResult => {
  if (!shown.has(result)) {
    const { options: _options, players, round: _round, ...verdict } = result
    shown.set(result, { ...verdict, players: players.map(({ id: _, ...player }) => player) })
  }
  return shown.get(result)!
}

/** For a match that ended before its room kept results. The backend may have ended it, or everybody may have left it. */
const earlierEndIn = (outcome: AnyRules["outcome"], { backend, game, match, seats }: RoomState): ShownResult => {
  const finished = backend?.finished
  const isBackends = finished !== undefined && (match === null || match.round === finished.round)
  const end: MatchEnd = (isBackends ? finished : (game as Envelope).result && outcome(game)) ?? { winner: null }
  const players = seats.filter(({ seat }) => match?.players.includes(seat) ?? true)
  return withPlaces(endOf(winnersOf(end), end.data), players.map(({ profile, seat }) => ({ ...profile, seat })))
}

/** Null unless the match is over. */
export const endIn = (outcome: AnyRules["outcome"], room: RoomState): ShownResult | null => {
  const { game, match, result } = room
  if (match === null ? (game as Envelope).result === null && !isFinished(room) : match.stage !== "over") return null
  return result === undefined ? earlierEndIn(outcome, room) : withoutAccounts(result)
}
