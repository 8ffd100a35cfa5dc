/** Raftian's constants. */

export const raftianRules = {
  hp: 100,
  damage: 30,
  seatsMin: 1,
  seatsMax: 8,
  /** The number of recent events kept in the state. */
  happeningsMax: 12,
  /** The game has no ticks. This only sets how often bots think and how fast clients may send inputs. */
  tickRate: 60
} as const

export interface RaftianPlace {
  readonly x: number
  readonly y: number
}

const diagonal = Math.sqrt(0.5)

/**
 * The city positions on a unit circle, with y pointing down. They are ordered so that the first few are spread out
 * evenly.
 */
export const raftianPlaces: ReadonlyArray<RaftianPlace> = [
  { x: -1, y: 0 },
  { x: 1, y: 0 },
  { x: 0, y: -1 },
  { x: 0, y: 1 },
  { x: -diagonal, y: -diagonal },
  { x: diagonal, y: diagonal },
  { x: diagonal, y: -diagonal },
  { x: -diagonal, y: diagonal }
]
