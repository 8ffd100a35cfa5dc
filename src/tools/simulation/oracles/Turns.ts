/** Checks that no move is applied in a turn or a match whose beginning its player had not seen. */
import { moveOf } from "../../../core/room/context/RuleNames.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { World } from "./World.ts"

export class TurnOracle {
  /** By a bot's name, the newest event on whose view it has chosen a move. It has one move in flight at a time. */
  private readonly seen = new Map<string, number>()

  constructor(private readonly world: Pick<World, "fail">) {}

  decided(bot: string, seen: number): void {
    this.seen.set(bot, Math.max(seen, this.seen.get(bot) ?? 0))
  }

  /** The game with rules that report their accepted moves. */
  watching(game: AnyGame): AnyGame {
    if (game.Action === undefined || (!game.has.turns && game.match === undefined)) return game
    return {
      ...game,
      run: (state, call, room, enter) => {
        const result = game.run(state, call, room, enter)
        if (call[0] === "move" && room !== undefined && result.refusal === null) {
          this.check(game, room, call[1], call[2])
        }
        return result
      }
    }
  }

  private check(
    { moves }: AnyGame,
    { began, match, seats, seq }: RoomState,
    action: unknown,
    by: number | string
  ): void {
    const record = seats.find(({ seat }) => seat === by)
    if (record === undefined || began === undefined || match?.substituted.includes(record.seat)) return
    const { name } = record.profile
    const { scope } = moves[moveOf(action)]!
    const beganAt = { room: 0, match: began.play ?? 0, turn: Math.max(began.play ?? 0, began.turn) }[scope]
    const seen = this.seen.get(name) ?? Infinity
    if (seen >= beganAt) return
    this.world.fail(
      "turns",
      `${name} moved at event ${seen}, which was applied at ${seq} in the ${scope} that began at ${beganAt}`
    )
  }
}
