/**
 * Checks, without a quorum, that a split undoes only the play since it began. A state that all running nodes had shown
 * is in the history of every side, so it survives whichever side wins. Only a node that started later can lack it.
 */
import * as Room from "../../../core/room/Room.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { World } from "./World.ts"

interface Common {
  readonly state: Room.RoomState
  /** The processes that have held it. */
  readonly holders: Set<SimulatedNode>
}

const hasEnded = (state: Room.RoomState, earlier: Room.RoomState): boolean =>
  state.ended || (state.seed !== earlier.seed && state.predecessor !== undefined)

export class CommonPlayOracle {
  private common: Common | null = null

  constructor(private readonly world: Pick<World, "alive" | "fail" | "nowMs" | "splits">) {}

  /** Call it when a history that lacks the common state may win. */
  forget(): void {
    this.common = null
  }

  look(): void {
    const { alive, nowMs, splits } = this.world
    const isSplit = splits.since(nowMs())
    if (this.common !== null && !this.check(this.common, isSplit)) this.forget()
    if (isSplit || !splits.isWholeFor(0)) return
    const all = alive()
    const shown = all.flatMap((known) => known.shown ?? [])
    const [state] = shown.sort(Room.compareHeads)
    if (state === undefined || shown.length < all.length) return
    const holders = all.map(({ node }) => node)
    if (holders.every((node) => holds(node, state))) this.common = { state, holders: new Set(holders) }
  }

  /** Returns whether the state must still survive. */
  private check({ holders, state: common }: Common, isSplit: boolean): boolean {
    const nodes = this.world.alive().flatMap(({ node }) => node.room === null ? [] : node)
    if (!nodes.some((node) => holders.has(node))) return false
    for (const node of nodes) {
      const state = stateOf(node)
      if (state !== null && hasEnded(state, common)) return false
      if (holds(node, common)) holders.add(node)
      else if (!holders.has(node) && isSplit) return false
    }
    for (const node of nodes) {
      const state = stateOf(node)
      if (state === null || !holders.has(node) || holds(node, common)) continue
      this.world.fail("kept", `${node.name} has ${headOf(state)}, without ${headOf(common)} that all nodes had shown`)
    }
    return true
  }
}

const holds = (node: SimulatedNode, earlier: Room.RoomState): boolean => {
  const state = stateOf(node)
  return state?.seed === earlier.seed && Room.contains(state, earlier)
}
