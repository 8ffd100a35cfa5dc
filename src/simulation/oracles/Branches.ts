/**
 * Tells histories apart by their contents. Two copies of one node can host the same epoch, and then order different
 * events under the same numbers, which no lineage reveals.
 */
import * as Nonces from "../../core/Nonces.ts"
import * as Room from "../../core/Room.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { BoundedMap } from "./BoundedMap.ts"
import { keyOf, stateOf } from "./Known.ts"

const rememberedMin = 8_192

/** A state, and the one before it on the node that had it first. */
interface Point {
  readonly seq: number
  readonly parent: Point | undefined
}

const names = new WeakMap<Room.RoomState, string>()

const nameOf = (state: Room.RoomState): string => {
  const name = names.get(state) ?? `${state.seed}/${keyOf(state.reign)}/${state.seq}/${Room.hash(state)}`
  names.set(state, name)
  return name
}

export class Branches {
  private readonly points = new BoundedMap<Point>(rememberedMin)
  private readonly last = new WeakMap<SimulatedNode, Room.RoomState>()
  private isEmpty = true

  look(node: SimulatedNode): void {
    const [before, state] = [this.last.get(node), stateOf(node)]
    if (state === null || state === before) return
    this.last.set(node, state)
    this.isEmpty = false
    if (this.points.get(nameOf(state)) !== undefined) return
    // A new host may adopt the other copy's history and extend it between two looks.
    const continues = before?.seed === state.seed && before.seq < state.seq && Room.contains(state, before)
      && Nonces.forkedAt(before, state) === null
    const parent = continues ? this.points.get(nameOf(before)) : undefined
    this.points.set(nameOf(state), { seq: state.seq, parent })
  }

  /** Whether the histories of two states are known to differ at an event that both have. */
  haveForked(one: Room.RoomState, other: Room.RoomState): boolean {
    if (this.isEmpty) return false
    let [a, b] = [this.points.get(nameOf(one)), this.points.get(nameOf(other))]
    while (a !== undefined && b !== undefined) {
      if (a.seq === b.seq) return a !== b
      if (a.seq > b.seq) a = a.parent
      else b = b.parent
    }
    return false
  }
}
