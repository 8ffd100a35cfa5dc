/**
 * The witness in `hostless meet`. It lets one member of a pair continue without the other, and knows nothing else of a game.
 *
 * It stores nothing, so it cannot know what an earlier run has granted. A pair therefore names one run, and gets a grant
 * only if both members have registered with it. Forgetting a pair is safe: a member that has asked never registers again.
 *
 * A pair is known by its random id alone, whatever topic its members are on, so that it outlasts a move to a new link.
 */
import type { WitnessRequest } from "../../protocol/Pair.ts"

/** Members register again well within this time. */
export const keptMs = 15 * 60_000
export const pairsMax = 50_000
/** A classroom behind one address has a pair for each of its matches. */
export const pairsPerAddressMax = 512

interface Entry {
  readonly address: string
  readonly secrets: Set<string>
  grantedTo: string | null
  usedAtMs: number
}

export class Witness {
  /** The least recently used come first. */
  private readonly pairs = new Map<string, Entry>()
  private readonly counts = new Map<string, number>()

  /** `run` is random, and new for each start. */
  constructor(readonly run: string) {}

  /** Returns whether the sender has the pair's grant. */
  receive(address: string, [kind, run, id, secret]: WitnessRequest, nowMs: number): boolean {
    if (run !== this.run) return false
    this.expire(nowMs)
    const entry = this.pairs.get(id) ?? (kind === "register" ? this.admit(address) : null)
    if (entry === null) return false
    if (kind === "register" && entry.secrets.size < 2) entry.secrets.add(secret)
    if (!entry.secrets.has(secret)) return false
    if (kind === "forget") {
      this.remove(id, entry)
      return false
    }
    entry.usedAtMs = nowMs
    this.pairs.delete(id)
    this.pairs.set(id, entry)
    if (kind !== "ask" || entry.secrets.size < 2) return false
    entry.grantedTo ??= secret
    return entry.grantedTo === secret
  }

  private admit(address: string): Entry | null {
    const count = this.counts.get(address) ?? 0
    if (count >= pairsPerAddressMax || this.pairs.size >= pairsMax) return null
    this.counts.set(address, count + 1)
    return { address, secrets: new Set(), grantedTo: null, usedAtMs: 0 }
  }

  private remove(id: string, { address }: Entry): void {
    this.pairs.delete(id)
    const count = this.counts.get(address)! - 1
    if (count > 0) this.counts.set(address, count)
    else this.counts.delete(address)
  }

  private expire(nowMs: number): void {
    for (const [id, entry] of this.pairs) {
      if (nowMs - entry.usedAtMs < keptMs) return
      this.remove(id, entry)
    }
  }
}
