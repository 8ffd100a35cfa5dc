/** The local player's inputs and actions that the confirmed state lacks, each with the tick at which it should count. */
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomView } from "../../protocol/View.ts"
import type { Numbered } from "../InputLedger.ts"
import type { ActionQueue } from "../screen/ActionQueue.ts"
import type { Move } from "./Timeline.ts"

export class Moves {
  /** By entry of the ledger. A renumbered input is a new entry, and gets a new tick. */
  private inputs = new Map<Numbered, Move>()
  /** The inputs that have left the ledger, while prediction still starts from a view without them. */
  private landed: Array<readonly [number: number, move: Move]> = []
  private actions = new Map<number, Move>()

  constructor(private readonly seat: SeatId) {}

  /** Returns the ticks that the pending inputs name. New ones get `tick`. */
  name(pending: ReadonlyArray<Numbered>, tick: number): ReadonlyArray<number> {
    this.inputs = this.scheduled(this.inputs, pending.map((input) => [input, input[1]]), tick, false)
    return Array.from(this.inputs.values(), (move) => move.tick)
  }

  /** Takes the player's actions from the queue. New ones get `tick`. */
  act({ flight, waiting }: ActionQueue, tick: number): void {
    const sent = flight?.spectator === null ? flight.ids.map((id, at) => [id, flight.actions[at]] as const) : []
    const queued = waiting.flatMap(({ action, id, spectator }) => spectator === null ? [[id, action] as const] : [])
    this.actions = this.scheduled(this.actions, [...sent, ...queued], tick, true)
  }

  /** Returns the named ticks of the inputs that are acknowledged now. */
  acknowledge(upTo: number): ReadonlyArray<number> {
    const acknowledged = [...this.inputs].filter(([input]) => input[0] <= upTo && this.inputs.delete(input))
    this.landed.push(...acknowledged.map(([[number], move]) => [number, move] as const))
    return acknowledged.map(([, { tick }]) => tick)
  }

  /** Forgets the acknowledged inputs that this view includes. The latest view includes them all. */
  startFrom({ acks }: RoomView, isLatest: boolean): void {
    this.landed = isLatest ? [] : this.landed.filter(([number]) => number > (acks[this.seat]?.[0] ?? 0))
  }

  /** The rules never see the moves of a player who is muted or not in the match. */
  after({ match, moderation }: RoomView): ReadonlyArray<Move> {
    if (match?.players.includes(this.seat) === false || moderation?.muted.includes(this.seat) === true) return []
    return [...this.actions.values(), ...this.landed.map(([, move]) => move), ...this.inputs.values()]
  }

  private scheduled<Key>(
    known: ReadonlyMap<Key, Move>,
    pending: ReadonlyArray<readonly [Key, unknown]>,
    tick: number,
    isAction: boolean
  ): Map<Key, Move> {
    return new Map(pending.map(([key, value]) => {
      const move = known.get(key) ?? { tick, seat: this.seat, isAction, value }
      // If the clock has been set back, a move must not wait for a tick that lies far ahead now.
      move.tick = Math.min(move.tick, tick)
      return [key, move]
    }))
  }
}
