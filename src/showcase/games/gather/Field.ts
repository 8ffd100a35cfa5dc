/** Gather's constants. Lengths are in pixels, speeds in pixels per second and times in ticks. */
export const gatherRules = {
  width: 600,
  height: 400,
  /** The side length of players and items. */
  square: 20,
  tickRate: 60,
  speed: 150,
  /** A dash multiplies the speed by `dashFactor` for `dashTicks`, followed by a cooldown of `breathTicks`. */
  dashFactor: 3,
  dashTicks: 9,
  breathTicks: 111,
  gatherables: 3,
  /** The points that win a round. Each item collected or stolen is a point, as is each second with the crown. */
  pointsToWin: 50,
  /**
   * The most items a player can hold. Holding this many earns the crown, which multiplies the speed by `crownFactor`.
   */
  handful: 5,
  crownFactor: 0.9,
  /**
   * The rounds needed to win the game. Otherwise the leader after `rounds` rounds wins, and tied leaders play a final.
   */
  roundsToWin: 3,
  rounds: 5,
  /** How long the winner of a round (3 s) and of the game (10 s) is shown. */
  celebrationTicks: 180,
  triumphTicks: 600,
  seatsMax: 16,
  /** The minimum centre-to-centre distance from other players when a player spawns. */
  spawnDistanceMin: 50
} as const

/** The largest coordinates that a square can have. */
export const xMax = gatherRules.width - gatherRules.square
export const yMax = gatherRules.height - gatherRules.square

export interface Place {
  readonly x: number
  readonly y: number
}

/** Whether two squares touch. */
export const overlap = (a: Place, b: Place): boolean =>
  Math.abs(a.x - b.x) < gatherRules.square && Math.abs(a.y - b.y) < gatherRules.square

export const distanceSquared = (a: Place, b: Place): number => (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y)

/** Rounds to a multiple of 1/1024 px. Sums of such positions are exact and encode compactly. */
export const onLattice = (pixels: number): number => Math.round(pixels * 1024) / 1024
