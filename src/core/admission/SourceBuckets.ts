/** A token bucket for each address. Of too many the one that was made first goes, which has had the longest time to fill. */
import { TokenBucket } from "./TokenBucket.ts"

const addressesMax = 1_024

export class SourceBuckets {
  private readonly buckets = new Map<string, TokenBucket>()

  constructor(private readonly perSecond: number, private readonly most: number) {}

  take(address: string, cost: number, nowMs: number): boolean {
    let bucket = this.buckets.get(address)
    if (bucket === undefined) {
      bucket = new TokenBucket(this.perSecond, this.most, nowMs)
      this.buckets.set(address, bucket)
      if (this.buckets.size > addressesMax) this.buckets.delete(this.buckets.keys().next().value!)
    }
    return bucket.take(cost, nowMs)
  }
}
