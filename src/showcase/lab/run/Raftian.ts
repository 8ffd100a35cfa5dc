/** Raftian in the lab. Its rules are the real ones, but its players move only when the scenario says so. */
import type { AnyGame } from "../../../games/Game.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { Raftian } from "../../games/raftian/Raftian.ts"
import { isInGame, type RaftianInput, type RaftianView } from "../../games/raftian/Schemas.ts"
import { lanes } from "../Scenario.ts"

/** Players are named after their lanes. */
const laneOf = ({ people }: RaftianView, seat: number): number => lanes.indexOf(people[seat]?.name[0] ?? "")

/** The seats that have a city, by lane. A player whose node has restarted has two. */
const seatsOf = (view: RaftianView): ReadonlyArray<SeatId> =>
  (Object.keys(view.cities).map(Number) as Array<SeatId>).sort((a, b) => laneOf(view, a) - laneOf(view, b))

/** Each player's first city, as the squares of a frame. */
export const citiesOf = ({ game }: RoomView): Array<number> => {
  const view = game as RaftianView
  return seatsOf(view)
    .filter((seat, at, all) => at === 0 || laneOf(view, seat) !== laneOf(view, all[at - 1]!))
    .flatMap((seat) => [view.cities[seat]!.hp, 0, laneOf(view, seat)])
}

/** Attacks the city of the next lane, or starts the next round if this one is over. */
const moveOf = (view: RaftianView, own: SeatId): RaftianInput | null => {
  if (view.phase.name === "won") return { again: true }
  const targets = seatsOf(view).filter((seat) => seat !== own && isInGame(view.cities[seat]))
  const attacks = targets.find((seat) => laneOf(view, seat) > laneOf(view, own)) ?? targets[0]
  return attacks === undefined ? null : { attacks }
}

export class ScriptedRaftian {
  /** How many attacks each lane's player has yet to make. */
  private readonly due = lanes.map(() => 0)

  readonly game: AnyGame = {
    ...Raftian,
    bot: ({ seat, view }) => {
      const lane = laneOf(view, seat as SeatId)
      if (!this.due[lane]) return { input: null }
      this.due[lane]--
      return { input: moveOf(view, seat as SeatId) }
    }
  }

  attack(lane: number): void {
    this.due[lane]!++
  }
}
