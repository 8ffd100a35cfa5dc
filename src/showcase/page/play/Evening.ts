/** The tally of a playing session (an "evening"): who won each round, and which machine was hosting. */
import { Option, Schema } from "effect"
import { Profile } from "../../../protocol/Ids.ts"

const Won = Schema.Struct({
  winner: Profile,
  /** The display name of the host at the time. */
  host: Schema.NullOr(Schema.String)
})
/** One win of a round or match. */
export interface Won extends Schema.Schema.Type<typeof Won> {}

/** Oldest first. */
export const Evening = Schema.Array(Won)
export type Evening = ReadonlyArray<Won>

/** Older wins are dropped beyond this number. */
const wonMax = 100

interface Line extends Profile {
  readonly seat: number
  readonly gamesWon: number
}

/** The players who have won since `before`. Players not in `before` are ignored, so a reload counts nothing twice. */
export const winners = (before: ReadonlyArray<Line>, now: ReadonlyArray<Line>): ReadonlyArray<Profile> =>
  now
    .filter((line) =>
      before.some(({ gamesWon, name, seat }) => seat === line.seat && name === line.name && gamesWon < line.gamesWon)
    )
    .map(({ color, name }) => ({ color, name }))

export const including = (evening: Evening, won: ReadonlyArray<Profile>, host: string | null): Evening =>
  [...evening, ...won.map((winner) => ({ winner, host }))].slice(-wonMax)

export interface Tally extends Profile {
  readonly won: number
}

/** Players by number of wins, highest first. Ties go to the player who won first. */
export const tally = (evening: Evening): ReadonlyArray<Tally> => {
  const players = new Map<string, Tally>()
  for (const { winner } of evening) {
    players.set(winner.name, { ...winner, won: (players.get(winner.name)?.won ?? 0) + 1 })
  }
  return [...players.values()].sort((a, b) => b.won - a.won)
}

/** The session's hosts in order, without consecutive duplicates. */
export const hosts = (evening: Evening): ReadonlyArray<string> =>
  evening.flatMap(({ host }, i) => host === null || host === evening[i - 1]?.host ? [] : [host])

const Kept = Schema.parseJson(Evening)
const read = Schema.decodeUnknownOption(Kept)

export const toText = Schema.encodeSync(Kept)
export const fromText = (text: string | null): Evening => Option.getOrElse(read(text), () => [])
