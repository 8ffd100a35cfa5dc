/**
 * The places that a node dials, or has dialled lately. Anybody can announce nodes at an address where there are none, to have
 * all others dial it. So where a dial has failed it is tried again only so often for all places of one address together, and
 * what has failed stays known, whatever is said in the name of a node that is or is not there.
 */
import { Effect } from "effect"
import { SourceBuckets } from "../../core/admission/SourceBuckets.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Place } from "../../services/Discovery.ts"
import type * as Unanswered from "./Unanswered.ts"

/** How long a node is dialled that is not heard of any more, in milliseconds. */
const forgetAfterMs = 10_000
/** The most places. */
export const targetsMax = 512
/** Dials of one address that may follow on failed ones: at once, and in a second. */
export const againAtOnce = 32
export const againPerSecond = 1

export interface Target extends Unanswered.Dialled {
  readonly key: string
  /** Whom the place led to the last time. */
  found: PeerId | null
  /** When the dial that is under way began, if it has not come to a connection; or null. */
  connectingSince: bigint | null
  /** Whether the last dial met nobody who takes part. */
  hasFailed: boolean
  /** Whether it has said goodbye since it was heard, or somebody in its name. */
  hasLeft: boolean
  /** Opened when the target is heard of again: no use in waiting any longer. */
  readonly heard: Effect.Latch
}

const keyOf = ({ address, port }: Place, expected: PeerId | null): string => `${expected} ${address} ${port}`

export class DialTargets {
  private readonly targets = new Map<string, Target>()
  private readonly again = new SourceBuckets(againPerSecond, againAtOnce)

  constructor(
    private readonly nowNanos: () => bigint,
    /** Whether it needs no dial. */
    private readonly isSatisfied: (target: Target) => boolean,
    /** Whether it is being dialled. */
    private readonly isDialled: (target: Target) => boolean
  ) {}

  readonly all = (): Iterable<Target> => this.targets.values()

  ofPeer(peerId: PeerId): ReadonlyArray<Target> {
    return Array.from(this.targets.values()).filter(({ expected, found }) => (expected ?? found) === peerId)
  }

  /** A place, heard of again or for the first time; and which one has to make room for it, to be dialled no more. */
  hear(place: Place, expected: PeerId | null, name: string): readonly [Target, instead: Target | null] {
    const key = keyOf(place, expected)
    let target = this.targets.get(key)
    let instead: Target | null = null
    if (target === undefined) {
      for (const old of this.targets.values()) if (this.isForgotten(old) && !this.isDialled(old)) this.remove(old)
      if (this.targets.size >= targetsMax) this.remove(instead = this.leastWanted())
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

  isForgotten({ heardAtNanos }: Target): boolean {
    return this.nowNanos() - heardAtNanos > BigInt(forgetAfterMs) * 1_000_000n
  }

  remove({ key }: Target): void {
    this.targets.delete(key)
  }

  /** Whether to dial now: a person has named the place, or its address was not dialled in vain too often. */
  mayDial({ expected, hasFailed, place }: Target): boolean {
    return expected === null || !hasFailed || this.again.take(place.address, 1, Number(this.nowNanos()) / 1e6)
  }

  /** Where nobody was met, or else where nobody is linked. */
  private leastWanted(): Target {
    const all = Array.from(this.targets.values())
    const strangers = all.filter(({ expected }) => expected !== null)
    return strangers.find(({ hasFailed }) => hasFailed) ?? strangers.find((one) => !this.isSatisfied(one)) ?? all[0]!
  }
}
