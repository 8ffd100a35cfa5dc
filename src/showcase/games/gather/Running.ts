/** Player movement. It uses a few fixed strides per axis and tick, so prediction matches the host exactly. */
import type { SeatInput } from "../../../games/Game.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { gatherRules, onLattice, xMax, yMax } from "./Field.ts"
import type { GatherInput, GatherPlayer, GatherState } from "./Schemas.ts"

const { breathTicks, crownFactor, dashFactor, dashTicks, speed, tickRate } = gatherRules

/** The per-axis stride of a straight run and of a diagonal one. */
const strides = (factor: number) => {
  const length = (speed / tickRate) * factor
  return { straight: onLattice(length), diagonal: onLattice(length * Math.sqrt(0.5)) }
}
const running = strides(1)
const crowned = strides(crownFactor)
const dashing = strides(dashFactor)

const clamp = (value: number, max: number): number => value < 0 ? 0 : value > max ? max : value

export const dashes = ({ rest = 0 }: GatherPlayer): boolean => rest > breathTicks

/** Applies an input to a player. The player with the crown cannot start a dash. */
export const steer = (player: GatherPlayer, { dash, dx, dy }: GatherInput, isCrowned: boolean): GatherPlayer => {
  if (player.away) return player
  const starts = dash === true && !isCrowned && player.rest === undefined && (dx !== 0 || dy !== 0)
  if (!starts && player.dx === dx && player.dy === dy) return player
  const { x, y } = player
  const rest = starts ? dashTicks + breathTicks : player.rest
  return rest === undefined ? { x, y, dx, dy } : { x, y, dx, dy, rest }
}

/** Moves a player by one tick. */
export const run = (player: GatherPlayer, isCrowned: boolean): GatherPlayer => {
  const { dx, dy, rest } = player
  if (rest === undefined && dx === 0 && dy === 0) return player
  const { diagonal, straight } = dashes(player) ? dashing : isCrowned ? crowned : running
  const length = dx !== 0 && dy !== 0 ? diagonal : straight
  const x = clamp(player.x + dx * length, xMax)
  const y = clamp(player.y + dy * length, yMax)
  if (rest !== undefined) return rest > 1 ? { x, y, dx, dy, rest: rest - 1 } : { x, y, dx, dy }
  return x === player.x && y === player.y ? player : { x, y, dx, dy }
}

/** Applies the inputs and moves all players by one tick. Players who do not change keep their identity. */
export const runAll = (
  { crown, players }: Pick<GatherState, "crown" | "players">,
  seats: ReadonlyArray<SeatId>,
  inputs: ReadonlyArray<SeatInput<GatherInput>>
): GatherState["players"] => {
  let next: Record<string, GatherPlayer> | null = null
  for (const seat of seats) {
    const isCrowned = crown === seat
    let player = players[seat]
    for (const each of inputs) if (each.seat === seat) player = steer(player, each.input, isCrowned)
    player = run(player, isCrowned)
    if (player === players[seat]) continue
    next ??= { ...players }
    next[seat] = player
  }
  return next ?? players
}
