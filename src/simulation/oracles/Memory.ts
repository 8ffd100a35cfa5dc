/**
 * With a quorum: until when what screens were shown may have been forgotten. Without journals logs are in memory, so what was shown before
 * there was no majority of a reign's members that had not ended since may be lost (docs/guarantees). A committed log that is kept
 * forgets nothing, nor does a journal whose disk is sound. One that does not wait for its syncs forgets some at a power cut, unawares.
 */
import { majority } from "../../core/raft/Quorum.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { compare, type Reign, type ReignRef } from "../../protocol/Reign.ts"
import type { Standing } from "../../services/Election.ts"
import { keyOf, type Known, shownOf } from "./Known.ts"

interface Line {
  /** The newest reign of the line that was hosted. */
  reign: Reign
  forgottenAtMs: number
}

export class Memory {
  /** By the reign that the line began with. */
  private readonly lines = new Map<string, Line>()
  /** Whose journals lack something, until they have kept what a host has told them since. */
  private readonly harmed = new Set<PeerId>()

  constructor(
    private readonly known: ReadonlyMap<PeerId, Known>,
    private readonly world: {
      readonly isCommitted: boolean
      readonly isKept: boolean
      readonly nowMs: () => number
    }
  ) {}

  stood({ reign, role }: Standing): void {
    if (role !== "host" || reign === null) return
    const line = this.lines.get(keyOf(reign.root))
    if (line === undefined) this.lines.set(keyOf(reign.root), { reign, forgottenAtMs: -Infinity })
    else if (compare(reign, line.reign) > 0) line.reign = reign
  }

  look(): void {
    const { isCommitted, isKept, nowMs } = this.world
    if (isCommitted && isKept) return
    for (const [id, { node }] of this.known) {
      if (node.disk?.wasHarmed === true) this.harmed.add(id)
      else if (shownOf(node) !== null) this.harmed.delete(id)
    }
    for (const line of this.lines.values()) {
      const { members } = line.reign
      const remembering = members.filter((id) => {
        const member = this.known.get(id)
        if (member === undefined) return false
        const { node, state } = member
        if (node.disk?.lostUnsynced === true) line.forgottenAtMs = nowMs()
        if (node.disk?.sync != null && !node.disk.wasHarmed && !this.harmed.has(id)) return true
        return (node.isUp || node.state === "leaving") && state !== null && !node.forgot()
      })
      if (remembering.length < majority(members.length)) line.forgottenAtMs = nowMs()
    }
  }

  /** Whether what was shown in this line at that time must still be known. */
  holds(root: ReignRef, atMs: number): boolean {
    return atMs > (this.lines.get(keyOf(root))?.forgottenAtMs ?? -Infinity)
  }
}
