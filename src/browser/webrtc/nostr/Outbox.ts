/**
 * Decides which message a relay is sent next, and when. While the relay accepts them, all leave at once. After a
 * refusal there is a pause, and then they leave one at a time, the most urgent first. Pure.
 */
import { backoffMs } from "../../../core/data/Backoff.ts"
import type { Purpose } from "../Driver.ts"
import type { Problem } from "./Messages.ts"

export interface Post {
  readonly bytes: Uint8Array
  readonly purpose: Purpose
  /** A later post with the same key replaces this one, and takes its place in the queue. */
  readonly key: string | undefined
  readonly postedAtMs: number
}

interface Sent {
  readonly post: Post
  readonly atMs: number
  /** The refusals of a burst count as one, since they were all sent before the first arrived. */
  isStale: boolean
  isReplaced: boolean
}

/** The pause after a refusal doubles up to `pauseMsMax`. A message that is not sent within `keptMs` is dropped. */
const rules: Readonly<Record<Purpose, { rank: number; pauseMs: number; pauseMsMax: number; keptMs: number }>> = {
  signal: { rank: 0, pauseMs: 1_000, pauseMsMax: 30_000, keptMs: 10_000 },
  reply: { rank: 1, pauseMs: 1_000, pauseMsMax: 30_000, keptMs: 10_000 },
  announcement: { rank: 2, pauseMs: 2_000, pauseMsMax: 120_000, keptMs: Infinity }
}
/** How long a relay that has blocked this client is left alone. */
export const blockedMs = 3_600_000
/** Not every relay acknowledges events. One that has not been refused within this time counts as accepted. */
const verdictMs = 3_000
const strikesMax = 8
const postsMax = 256

export class Outbox {
  /** The refusal that is holding messages back. */
  refusal: Problem | null = null
  private waiting: Array<Post> = []
  private readonly sent = new Map<string, Sent>()
  /** Rises with each refusal, and falls with each acceptance. */
  private strikes = 0
  private refusedAtMs = -Infinity

  add(post: Post): void {
    const isSame = ({ key }: Post): boolean => key !== undefined && key === post.key
    for (const sent of this.sent.values()) sent.isReplaced ||= isSame(sent.post)
    const at = this.waiting.findIndex(isSame)
    if (at >= 0) this.waiting[at] = post
    else this.waiting = [...this.waiting, post].slice(-postsMax)
  }

  /** Forgets the messages for a connection that has ended. A pause outlasts it. */
  clear(): void {
    this.waiting = []
    this.sent.clear()
  }

  /** Removes and returns the post to send now, if any. Pass it to `sending`. */
  take(nowMs: number): Post | null {
    this.waiting = this.waiting.filter(({ postedAtMs, purpose }) => nowMs - postedAtMs < rules[purpose].keptMs)
    const isIdle = this.waiting.length + this.sent.size === 0
    if (isIdle && nowMs >= this.resumesAtMs("signal")) this.refusal = null
    const post = this.first()
    if (post === undefined || nowMs < this.resumesAtMs(post.purpose)) return null
    this.waiting.splice(this.waiting.indexOf(post), 1)
    return post
  }

  sending(id: string, post: Post, nowMs: number): void {
    this.sent.set(id, { post, atMs: nowMs, isStale: false, isReplaced: false })
  }

  /** The events that have had no verdict for `verdictMs`, or for any time if `nowMs` is infinite. */
  unanswered(nowMs: number): ReadonlyArray<string> {
    return Array.from(this.sent).filter(([, { atMs }]) => nowMs - atMs >= verdictMs).map(([id]) => id)
  }

  /** When there is next something to do. */
  dueAtMs(): number {
    const [oldest] = this.sent.values()
    const purpose = this.first()?.purpose ?? (this.refusal !== null && oldest === undefined ? "signal" : null)
    return Math.min((oldest?.atMs ?? Infinity) + verdictMs, purpose === null ? Infinity : this.resumesAtMs(purpose))
  }

  /** Returns whether this shows that the relay accepts events now. */
  accepted(id: string): boolean {
    const sent = this.sent.get(id)
    this.sent.delete(id)
    if (sent === undefined || sent.isStale) return false
    this.strikes = Math.max(0, this.strikes - 1)
    this.refusedAtMs = -Infinity
    this.refusal = null
    return true
  }

  /**
   * Puts a refused event back, unless its content may be at fault. Returns whether the refusal is news. An event that
   * is unknown has been refused late.
   */
  refused(id: string, isContentSuspect: boolean): boolean {
    const sent = this.sent.get(id)
    if (sent === undefined) return this.refusal === null
    this.sent.delete(id)
    const { isReplaced, isStale, post } = sent
    if (!isReplaced && (!isContentSuspect || post.purpose === "announcement")) this.waiting.push(post)
    if (!isStale) this.sent.forEach((other) => other.isStale = true)
    return !isStale
  }

  pause(refusal: Problem, nowMs: number): void {
    this.strikes = Math.min(this.strikes + 1, strikesMax)
    this.refusedAtMs = nowMs
    this.refusal = refusal
  }

  private first(): Post | undefined {
    if (this.strikes > 0 && this.sent.size > 0) return undefined
    return this.waiting.reduce<Post | undefined>(
      (best, post) => best === undefined || rules[post.purpose].rank < rules[best.purpose].rank ? post : best,
      undefined
    )
  }

  private resumesAtMs(purpose: Purpose): number {
    const { pauseMs, pauseMsMax } = rules[purpose]
    if (this.refusal?.kind === "blocked") return this.refusedAtMs + blockedMs
    return this.refusedAtMs + backoffMs({ firstMs: pauseMs, maxMs: pauseMsMax }, this.strikes - 1)
  }
}
