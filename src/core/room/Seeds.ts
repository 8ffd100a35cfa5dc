/** Gives each game that a room plays its own seed. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"

/** Keeps the seeds of restarted games apart from those of the room's matches. */
export const restartRounds = 2 ** 30

/** The seed of match number `round`. A room's first game has the number 0. */
export const seedOf = (room: Pick<RoomState, "placed" | "seed">, round: number): number => {
  const { seed } = room.placed ?? room
  return round === 0 ? seed : (seed + Math.imul(round - 1, 0x9e3779b9)) >>> 0
}

/** The number from which the room's present game has its seed. */
export const roundOf = ({ match, restarts }: RoomState): number =>
  match?.round ?? (restarts === undefined ? 0 : restartRounds + restarts)
