/** Gather's schemas for inputs, views and states. */
import { Schema } from "effect"
import { bySeat, Count, flag, Random, Seat, seatsIn, strict } from "../../../games/Schemas.ts"
import { optional } from "../../../protocol/Optional.ts"
import * as Wire from "../../../protocol/Wire.ts"
import { gatherRules, onLattice, xMax, yMax } from "./Field.ts"

const { breathTicks, celebrationTicks, dashTicks, handful, pointsToWin, rounds, roundsToWin, tickRate, triumphTicks } =
  gatherRules

const Direction = Schema.Literal(-1, 0, 1).annotations(Wire.rare)
const direction = { dx: Direction, dy: Direction }

/** The direction to run on each axis. It applies until the next input. */
export const GatherInput = Schema.Struct({
  ...direction,
  /** Dashes once in that direction. Ignored while standing still or during the cooldown. */
  dash: flag
}).annotations(strict)
export interface GatherInput extends Schema.Schema.Type<typeof GatherInput> {}

const at = (max: number) =>
  Schema.Number.pipe(
    Schema.between(0, max),
    Schema.filter((value) => value === onLattice(value), { message: () => "a multiple of 1/1024 px" })
  )

const place = { x: at(xMax), y: at(yMax) }

const Place = Schema.Struct(place)
export interface GatherPlace extends Schema.Schema.Type<typeof Place> {}

const Player = Schema.Struct({
  ...place,
  ...direction,
  /**
   * Ticks until the player can dash again, or absent if it can now. Above `breathTicks` the dash is still in progress.
   */
  rest: optional(Schema.Int.pipe(Schema.between(1, dashTicks + breathTicks))),
  /** Set while the player is disconnected, and so neither moves nor collects. */
  away: flag.annotations(Wire.rare)
})
export interface GatherPlayer extends Schema.Schema.Type<typeof Player> {}

const Score = Schema.Struct({
  /** Points in this round. */
  score: Schema.Int.pipe(Schema.between(0, pointsToWin)),
  /** The number of items held. Others can steal them, but the points they earned remain. */
  held: Schema.Int.pipe(Schema.between(0, handful)),
  /** Rounds won in this game. `gamesWon` counts rounds won across all games. */
  rounds: Schema.Int.pipe(Schema.between(0, roundsToWin)),
  gamesWon: Count
})
export interface GatherScore extends Schema.Schema.Type<typeof Score> {}

const Phase = Schema.Union(
  Schema.Struct({ name: Schema.Literal("playing") }),
  /** The winner may have left in the meantime. */
  Schema.Struct({ name: Schema.Literal("celebrating"), winner: Seat, of: Schema.Literal("round", "game") })
)
export type GatherPhase = typeof Phase.Type

/** The view that clients receive. `players` changes whenever someone moves; the rest rarely changes. */
export const GatherView = Schema.Struct({
  players: bySeat(Player),
  /** Always three items. A collected item's replacement takes its index. */
  gatherables: Schema.Array(Place).pipe(Schema.itemsCount(gatherRules.gatherables)).annotations(Wire.rare),
  /** One entry per player, including those who are away. */
  scoreboard: bySeat(Score).annotations(Wire.rare),
  /** The seat that wears the crown. */
  crown: Schema.NullOr(Seat).annotations(Wire.rare),
  phase: Phase.annotations(Wire.rare),
  /** The round number within the game, from 1. The round after the last regular one is the final. */
  round: Schema.Int.pipe(Schema.between(1, rounds + 1)).annotations(Wire.rare)
})
export interface GatherView extends Schema.Schema.Type<typeof GatherView> {}

const State = Schema.Struct({
  ...GatherView.fields,
  random: Random,
  /** While celebrating, the ticks remaining. Otherwise, the ticks of crown time towards the next point. */
  ticks: Count
})
export interface GatherState extends Schema.Schema.Type<typeof State> {}

const ticksFit = ({ phase, ticks }: GatherState): boolean =>
  phase.name === "playing"
    ? ticks < tickRate
    : ticks > 0 && ticks <= (phase.of === "game" ? triumphTicks : celebrationTicks)

export const GatherState: Schema.Schema<GatherState> = State.pipe(
  Schema.filter((state) => {
    const seats = seatsIn(state.scoreboard)
    return seats.length <= gatherRules.seatsMax && Object.keys(state.players).length === seats.length &&
      seats.every((seat) => state.players[seat] !== undefined) && ticksFit(state)
  }, {
    message: () =>
      "expected at most 16 players, one scoreboard entry for each, and ticks within the range of the phase",
    ...strict
  })
)
