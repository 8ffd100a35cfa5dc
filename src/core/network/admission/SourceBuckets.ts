/**
 * One token bucket per address. If there are too many, the oldest is evicted, since it has had the most time to refill.
 */
import { setBounded } from "../../data/BoundedMap.ts"
import { TokenBucket } from "./TokenBucket.ts"

const addressesMax = 1_024

export class SourceBuckets {
  private readonly buckets = new Map<string, TokenBucket>()

  constructor(private readonly perSecond: number, private readonly most: number) {}

  take(address: string, cost: number, nowMs: number): boolean {
    let bucket = this.buckets.get(address)
    if (bucket === undefined) {
      bucket = new TokenBucket(this.perSecond, this.most, nowMs)
      setBounded(this.buckets, address, bucket, addressesMax)
    }
    return bucket.take(cost, nowMs)
  }
}
