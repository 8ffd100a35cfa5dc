/** Holds this node's `Standing` in the election and publishes its changes. */
import { Effect } from "effect"
import { equals } from "../../../protocol/Reign.ts"
import type { ElectionService, Standing } from "../../../services/Election.ts"
import { Subscribers } from "../../network/queues/Subscribers.ts"

/** The maximum number of changes buffered for a subscriber. One that falls further behind fails. */
const changesMax = 16_384

export class Standings {
  private readonly subscribers = new Subscribers<Standing>("the election", changesMax, "dying")

  /** `standing` is always the last value published, or the first. A change of its `cause` or `over` alone is dropped. */
  constructor(private standing: Standing) {}

  /** Publishes a standing. Returns false if nothing has changed. */
  update(next: Standing): boolean {
    const { claim, reign, role } = this.standing
    if (role === next.role && equals(reign, next.reign) && equals(claim, next.claim)) return false
    this.standing = next
    this.subscribers.publish(next)
    return true
  }

  get description(): string {
    const { reign, role } = this.standing
    return reign === null ? `${role}, no epoch yet` : `${role} in epoch ${reign.epoch}, hosted by ${reign.host}`
  }

  readonly service: Pick<ElectionService, "standing" | "now" | "changes" | "watch"> = {
    standing: Effect.sync(() => this.standing),
    now: () => this.standing,
    changes: this.subscribers.stream(() => [this.standing]),
    watch: (observer) => this.subscribers.watch(() => [this.standing], observer)
  }
}
