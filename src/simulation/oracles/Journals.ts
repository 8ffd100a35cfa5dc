/** A node comes back with all that its screens were shown, or its disk is to blame; and a journal that was harmed knows it. */
import * as Room from "../../core/Room.ts"
import { mainRoom, type PeerId } from "../../protocol/Ids.ts"
import type { JournalService } from "../../services/Journal.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { shownOf, stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { World } from "./World.ts"

export class JournalOracle {
  /** Each node's last process that came as far as to have rooms. */
  private readonly last = new Map<PeerId, SimulatedNode>()

  constructor(private readonly world: Pick<World, "fail" | "quorum">) {}

  readonly restored = (node: SimulatedNode, { found, trouble }: JournalService): void => {
    const { disk, name, peerId } = node
    if (disk === null || disk.sync === null) return
    const before = this.last.get(peerId)
    this.last.set(peerId, node)
    const [shown, folded] = before === undefined ? [null, null] : [shownOf(before), stateOf(before)]
    const state = found.rooms.find(({ room }) => room === mainRoom)
    const wasImpatient = disk.sync !== "ack" && !this.world.quorum && (disk.wasSlow || before?.lastStop !== null)
    const isExcused = wasImpatient || disk.lostUnsynced || (disk.wasHarmed && !found.isWhole)
    if (trouble()?.what !== "stopped") disk.looked()
    // What has ended, or has given way to another log, need not be there.
    if (isExcused || shown === null || folded === null || folded.ended) return
    if (shown.seed !== folded.seed || !Room.contains(folded, shown)) return
    if (state === undefined || !Room.contains(state, shown) || state.clock < shown.clock) {
      this.world.fail(
        "kept",
        `${name} is back with ${state ? headOf(state) : "nothing"}, and had shown ${headOf(shown)}`
      )
    }
  }
}
