/** The lock that shows other tabs that a seat on a server is in use, so that they become players of their own. */
import type { Release } from "../tab/Locks.ts"
import type { BrowserProfile } from "./BrowserProfile.ts"

/** After a reload or a takeover, the previous page may still have the lock. */
const retryMs = 1_000

export class SeatLock {
  private wanted: string | null = null
  private release: Release | null = null
  private isClosed = false

  constructor(private readonly browser: BrowserProfile) {}

  get isHeld(): boolean {
    return this.release !== null
  }

  /** Holds the first of these locks that is free now. */
  async takeFirst<A extends { readonly id: string }>(candidates: ReadonlyArray<A>): Promise<A | null> {
    for (const candidate of candidates) {
      const release = this.wanted === candidate.id && this.release || await this.acquire(candidate.id, 0)
      if (release === null) continue
      if (release !== this.release) this.hold(null)
      this.wanted = candidate.id
      this.release = release
      if (this.isClosed) this.hold(null)
      return candidate
    }
    return null
  }

  /** Releases the previous lock, and holds this one as soon as it is free. */
  hold(id: string | null): void {
    if (id === this.wanted) return
    this.release?.()
    this.release = null
    this.wanted = id
    if (id !== null) void this.insist(id)
  }

  close(): void {
    this.isClosed = true
    this.hold(null)
  }

  private async insist(id: string): Promise<void> {
    const isDue = (): boolean => !this.isClosed && this.wanted === id && this.release === null
    if (!isDue()) return
    const release = await this.acquire(id, retryMs)
    if (release === null) this.browser.clock.after(retryMs, () => void this.insist(id))
    else if (isDue()) this.release = release
    else release()
  }

  private acquire(id: string, waitMs: number): Promise<Release | null> {
    return this.browser.lock(id, waitMs, () => this.wanted === id && this.hold(null))
  }
}
