/**
 * The addresses that a node is dialling or has dialled recently.
 *
 * Anyone can announce fake nodes at a victim's address to make the whole cluster dial it. Retries are therefore rate
 * limited per IP address, and a failure is remembered whatever later announcements claim.
 */
import { Effect } from "effect"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Place } from "../../../services/Discovery.ts"
import type * as Unanswered from "./Unanswered.ts"

/** How long a node is still dialled after its last announcement, in milliseconds. */
const forgetAfterMs = 10_000
/** The maximum number of targets. */
export const targetsMax = 512
/** Rate limit on retries to one IP address: the burst size, and the rate per second. */
export const againAtOnce = 32
export const againPerSecond = 1

export interface Target extends Unanswered.Dialled {
  readonly key: string
  /** The peer that last answered at this address. */
  found: PeerId | null
  /** When the current dial began; null if there is none or it has already connected. */
  connectingSince: bigint | null
  /** Whether the last dial failed to reach a hostless node. */
  hasFailed: boolean
  /** Whether the latest announcement was a goodbye (which may be forged). */
  hasLeft: boolean
  /** Opens when the target is announced again, to cut the backoff short. */
  readonly heard: Effect.Latch
}

const keyOf = ({ address, port }: Place, expected: PeerId | null): string => `${expected} ${address} ${port}`

export class DialTargets {
  private readonly targets = new Map<string, Target>()
  private readonly again = new SourceBuckets(againPerSecond, againAtOnce)

  constructor(
    private readonly nowNanos: () => bigint,
    /** Whether a target needs no dial. */
    readonly isSatisfied: (target: Target) => boolean,
    /** Whether a target is being dialled now. */
    private readonly isDialled: (target: Target) => boolean
  ) {}

  readonly all = (): Iterable<Target> => this.targets.values()

  ofPeer(peerId: PeerId): ReadonlyArray<Target> {
    return Array.from(this.targets.values()).filter(({ expected, found }) => (expected ?? found) === peerId)
  }

  /** The peer that last answered at a static address. */
  foundAt(place: Place): PeerId | null {
    return this.targets.get(keyOf(place, null))?.found ?? null
  }

  /** Adds or refreshes a target. Also returns the target that was evicted to make room, whose dial must be stopped. */
  hear(place: Place, expected: PeerId | null, name: string): readonly [Target, instead: Target | null] {
    const key = keyOf(place, expected)
    let target = this.targets.get(key)
    let instead: Target | null = null
    if (target === undefined) {
      for (const old of this.targets.values()) if (this.isForgotten(old) && !this.isDialled(old)) this.remove(old)
      if (this.targets.size >= targetsMax) {
        instead = this.leastWanted()
        this.remove(instead)
      }
      target = {
        key,
        name,
        place,
        expected,
        heardAtNanos: 0n,
        found: null,
        connectingSince: null,
        hasFailed: false,
        hasLeft: false,
        failingSinceNanos: null,
        isReached: false,
        heard: Effect.unsafeMakeLatch(false)
      }
      this.targets.set(key, target)
    }
    target.heardAtNanos = this.nowNanos()
    target.hasLeft = false
    target.heard.unsafeOpen()
    return [target, instead]
  }

  left(place: Place, expected: PeerId): void {
    const target = this.targets.get(keyOf(place, expected))
    if (target === undefined) return
    target.hasLeft = true
    target.failingSinceNanos = null
  }

  /** A peer has linked from `address`. Any other static address at which it used to answer may now be another node's. */
  seenAt(peerId: PeerId, address: string): void {
    for (const target of this.ofPeer(peerId)) {
      if (target.expected === null && target.place.address !== address) target.found = null
    }
  }

  isForgotten({ heardAtNanos }: Target): boolean {
    return this.nowNanos() - heardAtNanos > BigInt(forgetAfterMs) * 1_000_000n
  }

  remove({ key }: Target): void {
    this.targets.delete(key)
  }

  /** Whether a dial is allowed now. Only retries are rate limited, and never for an address that the user gave. */
  mayDial({ expected, hasFailed, place }: Target): boolean {
    return expected === null || !hasFailed || this.again.take(place.address, 1, Number(this.nowNanos()) / 1e6)
  }

  /** The target to evict: preferably one whose dial failed, otherwise one without a link. */
  private leastWanted(): Target {
    const all = Array.from(this.targets.values())
    const strangers = all.filter(({ expected }) => expected !== null)
    return strangers.find(({ hasFailed }) => hasFailed) ?? strangers.find((one) => !this.isSatisfied(one)) ?? all[0]!
  }
}
