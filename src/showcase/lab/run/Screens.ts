/** Computes the contents of each lane's miniature game view. */
import { Prediction } from "../../../core/client/prediction/Prediction.ts"
import { type Points, Smoothing } from "../../../core/client/smoothing/Smoothing.ts"
import type { BotRecord } from "../../../layers/clients/BotsPlaying.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { Gather } from "../../games/gather/Gather.ts"
import type { GatherInput, GatherView } from "../../games/gather/Schemas.ts"
import { type Frame, type NodeState, things } from "../Messages.ts"
import { clientLane, lanes } from "../Scenario.ts"

const placesOf = ({ players }: GatherView): Points =>
  Object.fromEntries(Object.entries(players).map(([seat, { x, y }]) => [seat, [x, y]]))

/** Bots are named after their lanes. */
export const squaresOf = ({ game, seats }: RoomView, points = placesOf(game as GatherView)): Array<number> => {
  const squares: Array<number> = []
  for (const { x, y } of (game as GatherView).gatherables) squares.push(x, y, things.gatherable)
  for (const seat in points) {
    if (seats[seat]) squares.push(...points[seat]!, lanes.indexOf(seats[seat].profile.name[0]!))
  }
  return squares
}

const settings = { tickRate: Gather.tickRate, snapBeyond: 120 }

/** The thin client's view, drawn as the game page does: other players are smoothed and its own square is predicted. */
export class ClientScreen {
  private readonly smoothing = new Smoothing(settings)
  private own: { readonly seat: SeatId; readonly prediction: Prediction<GatherView> } | null = null
  private view: RoomView | null = null
  private sent = 0

  /** How far the client's own inputs are ahead of the latest view. */
  get inputs(): Pick<NodeState, "applied" | "sent"> {
    const { own, sent, view } = this
    return { sent, applied: [[clientLane, (own && view?.acks[own.seat]?.[0]) ?? 0]] }
  }

  played(record: BotRecord, nowMs: number): void {
    const { seat } = record
    if (record._tag === "input" && this.own !== null) {
      this.sent = record.number
      this.own.prediction.want(record.number, record.input, nowMs)
    }
    if (record._tag === "rebased") this.own?.prediction.restart()
    if (record._tag !== "seated") return
    const predict = (view: GatherView, inputs: ReadonlyArray<unknown>) =>
      Gather.predict!(view, seat, inputs as Array<GatherInput>)
    const points = (view: GatherView): Points => view.players[seat] ? { [seat]: placesOf(view)[seat]! } : {}
    this.own = { seat, prediction: new Prediction({ ...settings, seat, predict, points }) }
  }

  viewed(view: RoomView, nowMs: number): void {
    if (view.clock < (this.view?.clock ?? 0)) this.smoothing.restart()
    this.view = view
    this.smoothing.push(view.clock, placesOf(view.game as GatherView), nowMs)
    this.own?.prediction.push(view.game as GatherView, view.clock, view.acks[this.own.seat]?.[0] ?? 0, nowMs)
  }

  draw(nowMs: number): Pick<Frame, "clock" | "squares"> | null {
    const { own, view } = this
    if (view === null) return null
    const confirmed = own && placesOf(view.game as GatherView)[own.seat]
    const squares = squaresOf(view, { ...this.smoothing.sample(nowMs), ...own?.prediction.sample(nowMs)?.points })
    return { clock: view.clock, squares: confirmed ? [...squares, ...confirmed, things.ghost] : squares }
  }
}
