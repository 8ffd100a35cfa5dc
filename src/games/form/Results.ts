/** A game's standings, and the winners that its rules have named. `core/room/results` makes the result from them. */
import { endOf } from "../../core/room/results/Winners.ts"
import type { Scores } from "../../core/room/Rules.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { Envelope } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { Outcome } from "../Game.ts"
import type { Form } from "./Form.ts"

const standingOf = (entry: Extract<Scores, ReadonlyArray<unknown>>[number]): Outcome["standings"][number] => {
  if (typeof entry !== "object") {
    throw new TypeError("scores must return an object by seat, or a list of { seat, score }.")
  }
  return { seat: entry.seat as SeatId, score: entry.score, gamesWon: entry.gamesWon ?? 0 }
}

/** A list is in the game's own order, and a record in that of the seats. */
const standingsOf = (scores: Scores, seats: Envelope["seats"]): Outcome["standings"] =>
  Array.isArray(scores)
    ? scores.map(standingOf)
    : seats.map((seat) => ({ seat, score: (scores as Readonly<Record<string, number>>)[seat] ?? 0, gamesWon: 0 }))

/** The first of a ranked list with its equals, or else the players with the highest score. Nobody leads if all are equal. */
const leadersOf = (scores: Scores | undefined, seats: Envelope["seats"]): ReadonlyArray<SeatId> => {
  if (scores === undefined) return []
  const all = standingsOf(scores, seats)
  const best = Array.isArray(scores) ? all[0] : { score: Math.max(...all.map(({ score }) => score)), gamesWon: 0 }
  const behind = all.filter(({ gamesWon, score }) => score !== best!.score || gamesWon !== best!.gamesWon)
  const leaders = Array.isArray(scores) && behind.length > 0
    ? all.slice(0, all.indexOf(behind[0]!))
    : all.filter((one) => !behind.includes(one))
  return all.length > 1 && behind.length === 0 ? [] : leaders.map(({ seat }) => seat)
}

const scoresIn = (form: Form, { [stateKey]: state, result }: Envelope): Scores | undefined =>
  state === null ? undefined : result?.scores ?? form.scores?.(state)

export const outcomeOf = (form: Form, envelope: Envelope): Outcome => {
  const { [stateKey]: state, finished, result } = envelope
  const seats = finished ? [...envelope.seats, ...finished.map(([seat]) => seat)].sort((a, b) => a - b) : envelope.seats
  const scores = scoresIn(form, envelope)
  if (result === null) {
    const winner = state === null ? null : form.roundWinner?.(state) as SeatId | null | undefined ?? null
    return { standings: scores === undefined ? [] : standingsOf(scores, seats), winner, over: false, scores }
  }
  // A tie has no winners in a log without a date.
  const { data, winner = endOf(leadersOf(scores, seats), undefined).winner } = result
  const { winners = winner === null ? [] : [winner] } = result
  return { standings: standingsOf(scores ?? {}, seats), ...endOf(winners, data), over: true, scores }
}

/** For a log without an edition. Lets the scores decide a result now, so that it stays the same when the state changes or a winner leaves. */
export const withFinalResult = (form: Form, envelope: Envelope): Envelope => {
  const { result, seats } = envelope
  if (result === null || result.winner !== undefined) return envelope
  return { ...envelope, result: { ...result, ...endOf(leadersOf(scoresIn(form, envelope), seats), undefined) } }
}
