/** The rooms and players in a node's status. */
import type { RuleRunner } from "../../core/host/faults/RuleRunner.ts"
import { isFull } from "../../core/room/Outbox.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Status } from "../../protocol/Status.ts"
import { hasSecrets } from "../../protocol/View.ts"

type Standings = ReturnType<AnyGame["outcome"]>["standings"]

export const roomOf = (game: AnyGame, state: RoomState, lag: ReadonlyMap<PeerId, number>): Status["rooms"][number] => ({
  room: state.room,
  game: game.name,
  state: state.ended ? "ended" : state.match?.stage ?? "open",
  seq: state.seq,
  clock: state.clock,
  seats: state.seats.length,
  lag: Object.fromEntries(lag),
  ...(state.suspended && { suspended: { rule: state.suspended.rule, sinceMs: state.suspended.atMs } }),
  ...(state.stranded && { suspended: { rule: "migrations", sinceMs: state.stranded.atMs } }),
  ...(state.outbox && { effects: { pending: state.outbox.pending.length, isFull: isFull(state) } })
})

export const playersIn = (game: AnyGame, ruleRunner: RuleRunner, rooms: ReadonlyArray<RoomState>): Status["players"] =>
  ruleRunner.outcomes(rooms).flatMap((outcome, at) =>
    playersWith(game, rooms[at]!, outcome?.standings as Standings ?? [])
  )

export const unscoredIn = (game: AnyGame, rooms: ReadonlyArray<RoomState>): Pick<Status, "unscoredPlayers"> => {
  const players = rooms.flatMap((state) => playersWith(game, state, []))
  return players.length === 0
    ? {}
    : { unscoredPlayers: players.map(({ gamesWon: _g, score: _s, ...player }) => player) }
}

export const playersWith = (game: AnyGame, state: RoomState, standings: Standings): Status["players"] => {
  return state.seats.map((record) => {
    const standing = standings.find((one) => one.seat === record.seat)
    return {
      room: state.room,
      seat: record.seat,
      name: record.profile.name,
      score: standing?.score ?? 0,
      gamesWon: standing?.gamesWon ?? 0,
      node: record.node,
      away: record.awaySince !== null,
      lastInput: record.lastInput,
      // Players can read the status, and could guess the inputs from their hash.
      inputHash: hasSecrets(game) ? 0 : record.inputHash
    }
  })
}
