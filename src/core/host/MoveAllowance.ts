/** Limits how fast one client can make the moves that need no turn and no match, such as those of a chat. */
import { TokenBucket } from "../network/admission/TokenBucket.ts"
import { moveOf } from "../room/context/RuleNames.ts"
import type { AnyRules, RateLimit } from "../room/Rules.ts"

const usualLimit: RateLimit = { perSecond: 5, burst: 20 }

export class MoveAllowance {
  private readonly bucket: TokenBucket | null

  constructor(private readonly rules: Pick<AnyRules, "moves" | "rateLimit">, nowMs: number) {
    const { rateLimit = usualLimit } = rules
    this.bucket = rateLimit === false ? null : new TokenBucket(rateLimit.perSecond, rateLimit.burst, nowMs)
  }

  /** Charges a new batch. Returns the indexes of the moves that exceed the limit. */
  charge(actions: ReadonlyArray<unknown>, nowMs: number): ReadonlyArray<number> {
    const { bucket, rules: { moves } } = this
    return actions.flatMap((action, at) =>
      bucket === null || moves[moveOf(action)]?.scope !== "room" || bucket.take(1, nowMs) ? [] : at
    )
  }
}
