/** The match as the UI shows it: who is ready, the countdown, who is holding it up and who won. */
import type { Stage } from "../../../protocol/Match.ts"
import type { RoomView } from "../../../protocol/View.ts"

export interface MatchPlayer {
  readonly seat: number
  readonly name: string
  readonly color: string
  readonly own: boolean
  readonly away: boolean
  /** Whether the player is ready or, during the start vote, has voted. */
  readonly ready: boolean
}

export interface MatchShown {
  readonly stage: Stage
  /** All seated players. */
  readonly players: ReadonlyArray<MatchPlayer>
  /** How many more players are needed. */
  readonly missing: number
  /** Seconds until the stage ends, rounded up. Null if it has no time limit. */
  readonly secondsLeft: number | null
  /** Whether this page's player has a seat, and whether they are ready. */
  readonly seated: boolean
  readonly wants: boolean
  /** The players that the match is waiting for. */
  readonly awaited: ReadonlyArray<string>
  /** The players who did not respond to the last start vote. */
  readonly absent: ReadonlyArray<string>
  readonly winner: MatchPlayer | null
}

export interface MatchContext {
  readonly seat: number | null
  readonly wants: boolean
  readonly tickRate: number
  readonly seatsMin: number
}

export const matchShown = (view: RoomView, around: MatchContext): MatchShown | null => {
  const { match, seats } = view
  if (match === null) return null
  const marked: ReadonlyArray<number> = match.stage === "starting" ? match.votes : match.ready
  const players = Object.entries(seats).map(([key, { away, profile }]): MatchPlayer => {
    const seat = Number(key)
    return {
      seat,
      ...profile,
      own: seat === around.seat,
      away,
      ready: marked.includes(seat)
    }
  })
  const namesOf = (some: ReadonlyArray<number>) =>
    players.flatMap(({ name, seat }) => some.includes(seat) ? [name] : [])
  return {
    stage: match.stage,
    players,
    missing: Math.max(0, around.seatsMin - players.filter(({ away }) => !away).length),
    secondsLeft: match.until === null ? null : Math.max(0, Math.ceil((match.until - view.clock) / around.tickRate)),
    seated: around.seat !== null,
    wants: around.wants,
    awaited: namesOf(match.awaited),
    absent: namesOf(match.absent),
    winner: players.find(({ seat }) => seat === view.context?.result?.winner) ?? null
  }
}

/** Structural equality for small, plain data. */
export const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)
