/**
 * The opponents of a player's recent rated matches. Two accounts that keep meeting, by luck or by searching at the same moment,
 * could otherwise trade wins without limit.
 */
import type { SeatId } from "../../../protocol/Ids.ts"
import { Meetings, type Stakes } from "../../../protocol/Players.ts"
import { guard } from "../../../protocol/Validation.ts"

const areMeetings = guard(Meetings)

const dayMs = 24 * 3_600_000
/** Bounds a player's note to about 30 KB. */
const opponentsMax = 2_048

const shortened = (player: string): string => player.slice(0, 12)

/** A date in the future, from a clock that was wrong, counts for at most a day as well. */
const recentIn = (note: string | null, nowMs: number): Meetings => {
  const all: unknown = JSON.parse(note ?? "[]")
  return areMeetings(all) ? all.filter(([atMs]) => Math.abs(nowMs - atMs) < dayMs) : []
}

/** The player's note after this rated match. */
export const noteAfter = (
  note: string | null,
  { players, skills = [] }: Stakes,
  seat: SeatId,
  nowMs: number
): string => {
  const sideOf = (of: SeatId): number => skills.find((one) => one.seat === of)?.team ?? -of
  const opponents = players.filter((one) => sideOf(one.seat) !== sideOf(seat)).map(({ player }) => shortened(player))
  const all = [...recentIn(note, nowMs), [Math.round(nowMs), opponents] as const]
  let count = 0
  const lastDropped = all.findLastIndex(([, ids]) => (count += ids.length) > opponentsMax)
  return JSON.stringify(all.slice(lastDropped + 1))
}

export interface Entrant {
  /** The ids by which opponents may have noted the player: a guest's, and that of the account it has signed in to. */
  readonly players: ReadonlyArray<string>
  readonly team: number | null
  readonly note: string | null
}

/** Whether two opponents among these have already had `perDay` rated matches in the last 24 hours. */
export const haveMetTooOften = (entrants: ReadonlyArray<Entrant>, perDay: number, nowMs: number): boolean =>
  entrants.some((own) => {
    const counts = new Map<string, number>()
    for (const id of recentIn(own.note, nowMs).flatMap(([, ids]) => ids)) counts.set(id, (counts.get(id) ?? 0) + 1)
    const meetingsWith = ({ players }: Entrant): number =>
      [...new Set(players)].reduce((sum, player) => sum + (counts.get(shortened(player)) ?? 0), 0)
    return entrants.some((other) =>
      other !== own && (own.team === null || other.team !== own.team) && meetingsWith(other) >= perDay
    )
  })
