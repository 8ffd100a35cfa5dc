/** What a node tells its clients during a deploy. `mismatchOf` in `Step` has the clients' side. */
import type { Deploy } from "../../../protocol/Deploy.ts"
import type { RoomSnapshot } from "../../../protocol/Event.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import type { UpdateStatus } from "../../replication/updates/Rollout.ts"

export interface Situation extends Pick<UpdateStatus, "hasRules" | "inForce"> {
  /** The rules of the host, if there is one, and those of the linked nodes. */
  readonly host: RulesId | null
  readonly peers: ReadonlyArray<RulesId>
  readonly rooms: ReadonlyArray<Pick<RoomSnapshot, "undo">>
}

export class Deploys {
  private hasKnown = false
  /** The highest version that has been undone. Pages of one that is merely closed wait for its return. */
  private highest: number

  constructor(private readonly own: RulesId, undoVersion: number = 0) {
    this.highest = undoVersion
  }

  /** Undefined if the node's own version says it all. */
  look({ hasRules, host, inForce, peers, rooms }: Situation): Deploy | undefined {
    const { oldest, version } = this.own
    const stored = inForce?.version ?? version
    // The stored rooms may be stale, or about to be converted, unless the host has their version.
    const isKnown = host?.version === stored && (inForce !== null || peers.every((peer) => peer.version === version))
    this.hasKnown ||= isKnown
    this.highest = rooms.reduce((most, { undo }) => Math.max(most, undo?.undone ?? 0), this.highest)
    if (!hasRules) return { version, lacksRules: true, ...isKnown && { inForce: stored } }
    if (!this.hasKnown) return oldest < version ? { version } : undefined
    // A newer peer may be the start of the next deploy.
    const isUndone = this.highest > version && peers.every((peer) => peer.version <= version)
    return isUndone ? { version, inForce: version, undone: this.highest } : undefined
  }
}
