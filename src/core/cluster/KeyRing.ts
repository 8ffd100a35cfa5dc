/**
 * Decides which public keys may link with a process that has a database. Each process registers its own fresh key there
 * before it links, and accepts only the keys that it has read from there. A dump therefore admits nobody: it holds no secret,
 * and a server that runs on the copy registers only in the copy. Keys are in hex, and times are monotonic milliseconds.
 */
import { keysMax } from "../../protocol/Registry.ts"
import { setBounded } from "../data/BoundedMap.ts"

/** `pending` means that the database has to be asked first. */
export type Verdict = "trusted" | "pending" | "stranger"

/** A stranger is looked up again after this long, because a process whose key was lost registers it again. */
export const recheckAfterMs = 5_000
const unknownMax = 256

export class KeyRing {
  private readonly own = new Set<string>()
  /** The database's keys as last read, newest first. They stay valid through an outage. */
  private stored: ReadonlyArray<string> = []
  /** When the request that returned `stored` was sent. */
  private askedAtMs = -Infinity
  /** When each unknown key was last found to need a lookup. */
  private readonly unknown = new Map<string, number>()

  /** Adds a key of this process. */
  add(key: string): void {
    this.own.add(key)
  }

  /** The keys to register. The database keeps only the newest, so a key is registered again well before it drops out. */
  get unregistered(): ReadonlyArray<string> {
    const newest = new Set(this.stored.slice(0, keysMax / 2))
    return [...this.own].filter((key) => !newest.has(key))
  }

  /** Takes the database's keys, from a request sent at `askedAtMs`. Returns whether they have changed. */
  learn(keys: ReadonlyArray<string>, askedAtMs: number): boolean {
    const hasChanged = keys.join() !== this.stored.join()
    this.stored = keys
    this.askedAtMs = askedAtMs
    return hasChanged
  }

  has(key: string): boolean {
    return this.stored.includes(key)
  }

  /** Judges a peer's key. A process registers before it shows its key, so any later read is conclusive. */
  judge(key: string, nowMs: number): Verdict {
    if (this.has(key)) return "trusted"
    const seenAtMs = this.unknown.get(key)
    if (seenAtMs !== undefined && this.askedAtMs <= seenAtMs) return "pending"
    if (seenAtMs !== undefined && nowMs - this.askedAtMs < recheckAfterMs) return "stranger"
    setBounded(this.unknown, key, nowMs, unknownMax)
    return "pending"
  }
}
