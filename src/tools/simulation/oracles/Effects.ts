/** Checks that effects are handled only once they are safe, that none is lost, and that no key has two meanings. */
import { hash } from "../../../core/data/StateHash.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import * as Room from "../../../core/room/Room.ts"
import type { BackendObserver } from "../SimulatedBackend.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { type Known, shownOf, stateOf } from "./Known.ts"
import type { World } from "./World.ts"

/** Three attempts and their backoff fit into this. */
const handledWithinMs = 2_500

const keysOf = (state: Room.RoomState | null): ReadonlyArray<string> =>
  state === null ? [] : pendingIn(state).map(({ key }) => key)

export class EffectOracle {
  private readonly meanings = new Map<string, number>()
  private readonly concluded = new Set<string>()
  /** The effects that were in a state that clients could see. Another oracle checks that such states are safe. */
  private readonly safe = new Set<string>()
  private readonly seenAtMs = new Map<string, number>()

  constructor(private readonly world: Pick<World, "alive" | "fail" | "isCommitted" | "nowMs">) {}

  /** The number of effects that have been handled. */
  get count(): number {
    return this.concluded.size
  }

  observerOf(node: () => SimulatedNode): BackendObserver {
    return {
      attempted: (content, { key }) => this.attempted(node(), key, hash(content)),
      concluded: (key) => void this.concluded.add(key)
    }
  }

  shown(state: Room.RoomState | null): void {
    for (const key of keysOf(state)) this.safe.add(key)
  }

  /** `known.state` is still the previous state. */
  applied({ node, state: before }: Known, state: Room.RoomState): void {
    const left = keysOf(state)
    for (const key of left) if (!this.seenAtMs.has(key)) this.seenAtMs.set(key, this.world.nowMs())
    if (before?.seed !== state.seed || !Room.contains(state, before) || before.seq < state.lineage[0]!.seq) return
    const isGone = (key: string): boolean => !left.includes(key) || (state.ended && state.why !== "numbers")
    const lost = keysOf(before).find((key) => isGone(key) && !this.concluded.has(key))
    if (lost !== undefined) {
      this.world.fail("effects", `${node.name} dropped the effect ${lost}, which nobody has handled`)
    }
  }

  /** Describes an effect that has been waiting for too long, if there is one. */
  overdue(lateMs: number): string | null {
    const waiting = this.world.alive().flatMap(({ node }) => keysOf(stateOf(node)))
    const key = waiting.find((one) => this.world.nowMs() - this.seenAtMs.get(one)! > handledWithinMs + lateMs)
    return key === undefined ? null : `the effect ${key} is not handled`
  }

  private attempted(node: SimulatedNode, key: string, meaning: number): void {
    const { fail, isCommitted } = this.world
    this.shown(isCommitted ? stateOf(node) : shownOf(node))
    if (!this.safe.has(key)) fail("effects", `${node.name} delivered the effect ${key} before its event was safe`)
    // A migration may convert an effect.
    const use = `${key} ${node.game.version}`
    if ((this.meanings.get(use) ?? meaning) !== meaning) {
      fail("effects", `${node.name} used the key ${key} for another effect`)
    }
    this.meanings.set(use, meaning)
  }
}
