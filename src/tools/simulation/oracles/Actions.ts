/** Checks that no room's history applies a sender's batch of actions twice, or after one of its later batches. */
import * as Room from "../../../core/room/Room.ts"
import type { Receipt } from "../../../protocol/Action.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../../protocol/Reign.ts"
import type { Known } from "./Known.ts"
import type { World } from "./World.ts"

/** How many applications to remember per sender. A sender repeats only its latest batch. */
const rememberedMax = 32

/** The event that applied a batch. After a partition, each side may have its own. */
interface Application {
  readonly number: number
  readonly reign: ReignRef
  readonly seq: Seq
}

export class ActionOracle {
  /** By room and sender. Kept here, because a room that has lost a receipt cannot reveal the repeat itself. */
  private readonly applications = new Map<string, ReadonlyArray<Application>>()

  constructor(private readonly world: Pick<World, "fail">) {}

  /** `known.state` is still the previous state. */
  applied({ node, state: before }: Known, state: Room.RoomState): void {
    if (state.receipts === before?.receipts) return
    for (const receipt of state.receipts?.kept ?? []) this.check(node.name, state, receipt)
  }

  private check(node: string, state: Room.RoomState, { number, sender, seq }: Receipt): void {
    const reign = state.lineage.findLast((entry) => entry.seq <= seq)?.reign
    const key = `${state.seed}/${sender}`
    const seen = this.applications.get(key) ?? []
    if (reign === undefined || seen.some((one) => one.seq === seq && equals(one.reign, reign))) return
    this.applications.set(key, [...seen, { number, reign, seq }].slice(-rememberedMax))
    const earlier = seen.find((one) =>
      one.number >= number && one.seq < seq && one.seq >= state.lineage[0]!.seq && Room.contains(state, one)
    )
    if (earlier === undefined) return
    this.world.fail(
      "actions",
      `${node} applied a player's batch ${number} at event ${seq}, after its batch ${earlier.number} at event ${earlier.seq}`
    )
  }
}
