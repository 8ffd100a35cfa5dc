/**
 * Tracks, with a quorum, which shown states docs/guarantees.md allows to be forgotten.
 * - All so far, once a majority of a reign's members lack their data at the same time. Without journals, a restart does
 *   that. A wiped member counts until a reign no longer lists it.
 * - All so far, while a copy of a node speaks for the original, because each of the two can complete a majority.
 * - After a power cut, those that a member had no time to sync, unless they have an action or an effect.
 * - After a crash and an upgrade, the plain ticks of the last second. `UpgradeOracle` checks that no other disk had them.
 */
import { majority } from "../../../core/raft/Quorum.ts"
import { recordLagMaxMs } from "../../../core/room/StateRecords.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { compare, type Reign, type ReignRef } from "../../../protocol/Reign.ts"
import type { Standing } from "../../../services/Election.ts"
import { keyOf, type Known, shownOf } from "./Known.ts"
import type { Syncs } from "./Syncs.ts"

interface Line {
  /** The newest reign of this line that had a host. */
  reign: Reign
  forgottenAtMs: number
  /** The end of each period that a power cut or an upgrade has reached, by its start. */
  readonly unsynced: Map<number, number>
}

export class Memory {
  /** Keyed by the root reign of each line. */
  private readonly lines = new Map<string, Line>()
  /** Nodes whose journals are incomplete, until they have stored a state from a host again. */
  private readonly harmed = new Set<PeerId>()
  /** Nodes that have ever held a state. A member that never did has forgotten nothing, and excuses no loss. */
  private readonly held = new Set<PeerId>()

  constructor(
    private readonly known: ReadonlyMap<PeerId, Known>,
    private readonly syncs: Syncs,
    private readonly world: {
      readonly isCommitted: boolean
      readonly isKept: boolean
      readonly nowMs: () => number
    }
  ) {}

  stood({ reign, role }: Standing): void {
    if (role !== "host" || reign === null) return
    const line = this.lines.get(keyOf(reign.root))
    if (line === undefined) this.lines.set(keyOf(reign.root), { reign, forgottenAtMs: -Infinity, unsynced: new Map() })
    else if (compare(reign, line.reign) > 0) line.reign = reign
  }

  impersonated(): void {
    for (const line of this.lines.values()) line.forgottenAtMs = this.world.nowMs()
  }

  droppedTicks(untilMs: number): void {
    for (const { unsynced } of this.lines.values()) unsynced.set(untilMs - recordLagMaxMs, untilMs)
  }

  look(): void {
    const { isCommitted, isKept, nowMs } = this.world
    if (isCommitted && isKept) return
    for (const [id, { node, state }] of this.known) {
      if (state !== null) this.held.add(id)
      if (node.disk?.isDamaged === true) this.harmed.add(id)
      else if (shownOf(node) !== null) this.harmed.delete(id)
    }
    for (const line of this.lines.values()) {
      const { members } = line.reign
      const remembering = members.filter((id) => {
        const member = this.known.get(id)
        if (member === undefined) return false
        const { node, state } = member
        if (node.disk?.lostUnsynced === true) line.unsynced.set(this.syncs.of(node.disk)?.atMs ?? 0, nowMs())
        if (node.disk?.sync != null && !this.harmed.has(id)) return true
        return (node.isUp || node.state === "leaving") && (state !== null || !this.held.has(id)) && !node.forgot()
      })
      if (members.length - remembering.length >= majority(members.length)) line.forgottenAtMs = nowMs()
    }
  }

  /** Whether a state shown in this line at this time must still exist. */
  holds(root: ReignRef, atMs: number): boolean {
    for (const [fromMs, toMs] of this.lines.get(keyOf(root))?.unsynced ?? []) {
      if (atMs > fromMs && atMs <= toMs) return false
    }
    return this.holdsSynced(root, atMs)
  }

  /** The same for an action or an effect, which is synced before it is shown. */
  holdsSynced(root: ReignRef, atMs: number): boolean {
    return atMs > (this.lines.get(keyOf(root))?.forgottenAtMs ?? -Infinity)
  }
}
