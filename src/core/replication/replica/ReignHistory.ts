/** A node's most recent reigns, for its status. */
import { equals, type ReignCause, type ReignRef } from "../../../protocol/Reign.ts"
import type { HostChanged } from "../../../protocol/Session.ts"
import type { ReignStatus } from "../../../protocol/Status.ts"

const reignsMax = 64

/** The notice of a host change for clients. */
export interface ReignChange extends Omit<HostChanged, "_tag" | "from" | "to"> {
  readonly from: ReignRef | null
  readonly to: ReignRef
}

/** Synchronous; oldest first. */
export class ReignHistory {
  private readonly all: Array<ReignStatus> = []

  /** `failoverMs` is null if it is unknown so far. */
  add({ epoch, host }: ReignRef, cause: ReignCause, failoverMs: number | null): void {
    this.all.push({ epoch, host, interregnumMs: failoverMs, cause })
    if (this.all.length > reignsMax) this.all.shift()
  }

  of(reign: ReignRef): ReignStatus | undefined {
    return this.all.findLast((entry) => equals(entry, reign))
  }

  /** Records the failover time that preceded the reign. */
  measured(reign: ReignRef, failoverMs: number): void {
    const at = this.all.findLastIndex((entry) => equals(entry, reign))
    if (at >= 0) this.all[at] = { ...this.all[at]!, interregnumMs: failoverMs }
  }

  get newest(): ReignStatus | undefined {
    return this.all.at(-1)
  }

  get statuses(): ReadonlyArray<ReignStatus> {
    return [...this.all]
  }
}
