/** A room in which a game's bots play, event by event, the same each time: for studies and tests of what carries and keeps events. */
import { after } from "../../src/core/journal/Recorded.ts"
import * as Match from "../../src/core/Match.ts"
import { playerColors } from "../../src/core/PlayerColors.ts"
import { source } from "../../src/core/Random.ts"
import type { Folded } from "../../src/core/replica/Compared.ts"
import * as Room from "../../src/core/Room.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import type { AppliedInput } from "../../src/protocol/Event.ts"
import {
  Epoch,
  type InputNumber,
  mainRoom,
  PeerId,
  type SeatId,
  type Seq,
  type TokenHash
} from "../../src/protocol/Ids.ts"

const seed = 7
const host = PeerId.make("00000000-0000-4000-8000-000000000000")
const names = ["Ada", "Bo", "Cleo", "Dag", "Eve", "Finn", "Gus", "Hope"]

/** Up to 8 players, who stand still where the game has no bot. After two thirds of the ticks the host dies. */
export function* history(game: AnyGame, players: number, ticks: number): Generator<Folded> {
  const options = game.match && { options: { ...game.match.defaults, seats: players } }
  const opened = { _tag: "opened", seq: 1 as Seq, room: mainRoom, seed, ...options } as const
  let state = Room.apply(game, null, opened, { epoch: Epoch.make(1), host }) as Room.RoomState
  const fold = (draft: Room.Draft): Folded => {
    const [before, event] = [state, Room.numbered(draft, state)]
    return { before, event, state: state = after(game, before, event) }
  }
  for (let seat = 1 as SeatId; seat <= players; seat++) {
    const profile = { name: names[seat - 1]!, color: playerColors[seat]! }
    yield fold({ _tag: "seated", seat, tokenHash: `${seat}`.repeat(64) as TokenHash, profile, node: host })
  }
  const chance = source(seed)
  const memories = new Map<SeatId, unknown>()
  while (state.clock < ticks) {
    if (state.clock === Math.floor(ticks * 2 / 3)) {
      yield fold({ _tag: "reigned", reign: { epoch: Epoch.make(2), host }, cause: "crash" })
    }
    const view: unknown = game.view(state.game)
    const inputs: Array<AppliedInput> = []
    for (const { lastInput, seat } of state.seats) {
      const due = state.match && Match.due(state.match, seat, true)
      if (due !== null) yield fold({ _tag: "acted", seat, ...due })
      if (game.bot === undefined || (state.match?.stage ?? "playing") !== "playing") continue
      const { input, memory } = game.bot.think(view, seat, memories.get(seat) ?? game.bot.start, chance)
      memories.set(seat, memory)
      if (input !== null) inputs.push([seat, lastInput + 1 as InputNumber, input])
    }
    yield fold({ _tag: "tick", inputs })
  }
}
