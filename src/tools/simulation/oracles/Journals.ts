/**
 * Checks that a restarted node recovers everything that its clients saw, unless its disk failed, and that a damaged
 * journal is detected. A power cut, a pause or a slow disk may cost only what there was no time to sync.
 */
import * as Room from "../../../core/room/Room.ts"
import { recordLagMaxMs } from "../../../core/room/StateRecords.ts"
import { mainRoom, type PeerId } from "../../../protocol/Ids.ts"
import type { JournalService } from "../../../services/storage/Journal.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { mayDropTicks, shownOf, stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { Syncs } from "./Syncs.ts"
import type { World } from "./World.ts"

const lacksOnlyRecentTicks = (state: Room.RoomState, shown: Room.RoomState, tickRate: number): boolean =>
  Room.contains(shown, state) && shown.clock - state.clock <= tickRate * recordLagMaxMs / 1_000
  && (shown.receipts?.kept.at(-1)?.seq ?? 0) <= state.seq && shown.outbox?.count === state.outbox?.count
  && shown.nextSeat === state.nextSeat

export class JournalOracle {
  /** Each node's last process that got as far as loading its rooms. */
  private readonly last = new Map<PeerId, SimulatedNode>()

  constructor(private readonly world: Pick<World, "fail" | "quorum">, private readonly syncs: Syncs) {}

  readonly restored = (node: SimulatedNode, { found, trouble }: JournalService): void => {
    const { disk, name, peerId } = node
    if (disk === null || disk.sync === null) return
    const before = this.last.get(peerId)
    this.last.set(peerId, node)
    const [latest, applied] = before === undefined ? [null, null] : [shownOf(before), stateOf(before)]
    const synced = this.syncs.of(disk)
    // Without a quorum, play runs ahead of a disk that hangs, and a pause can end the wait for one.
    const wasImpatient = disk.sync !== "ack" && !this.world.quorum && (disk.wasSlow || before?.lastStop !== null)
    const shown = !disk.lostUnsynced && !wasImpatient ? latest : synced?.node === before ? synced?.shown ?? null : null
    const state = found.rooms.find(({ room }) => room === mainRoom)
    const isExcused = disk.wasHarmed && !found.isWhole
    if (trouble()?.what !== "stopped") disk.looked()
    // A room that ended, or whose log was replaced by another, need not be recovered.
    if (isExcused || shown === null || applied === null || applied.ended) return
    if (shown.seed !== applied.seed || !Room.contains(applied, shown)) return
    if (state && mayDropTicks(before!, node) && lacksOnlyRecentTicks(state, shown, before!.game.tickRate)) return
    if (state === undefined || !Room.contains(state, shown) || state.clock < shown.clock) {
      this.world.fail(
        "kept",
        `${name} recovered ${state ? headOf(state) : "nothing"} but had shown ${headOf(shown)}`
      )
    }
  }
}
