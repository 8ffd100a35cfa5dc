/**
 * Decides which light client gets a replica's next checkpoint, and when. The match continues from the newest checkpoint
 * that any client has, so the clients take turns, and the cost does not grow with their number. Times are in milliseconds.
 */
import type { PeerId } from "../../../protocol/Ids.ts"

/** A `move` is any event but a plain tick, such as an action or a seat. With `time`, only a room's clock has advanced. */
export type Change = "move" | "tick" | "time"

/** The pause after a checkpoint and the bandwidth, by what the next client lacks. */
const paces = {
  everything: { pauseMs: 0, bytesPerMs: 256 },
  move: { pauseMs: 500, bytesPerMs: 128 },
  tick: { pauseMs: 3_000, bytesPerMs: 32 },
  time: { pauseMs: 30_000, bytesPerMs: 32 }
}
/** The share of a replica's time that encoding may take. */
const encodingShare = 0.02
/** Anything longer was a stall. */
const encodingMsMax = 200

export interface Turn {
  readonly client: PeerId
  readonly atMs: number
}

/** What a checkpoint has cost. */
export interface Cost {
  readonly bytes: number
  readonly encodingMs: number
}

export class Rota {
  /** What each client lacks. The one that has waited longest comes first. */
  private readonly lacks = new Map<PeerId, keyof typeof paces | null>()
  private last = { atMs: -Infinity, bytes: 0, encodingMs: 0 }

  get size(): number {
    return this.lacks.size
  }

  /** The clients that lack anything. */
  get behind(): ReadonlyArray<PeerId> {
    return [...this.lacks].flatMap(([client, lack]) => lack === null ? [] : client)
  }

  add(client: PeerId): void {
    this.lacks.set(client, "everything")
  }

  remove(client: PeerId): void {
    this.lacks.delete(client)
  }

  /** Returns whether the next turn may have come closer. */
  changed(change: Change): boolean {
    let isNews = false
    for (const [client, lack] of this.lacks) {
      if (lack !== null && paces[lack].pauseMs <= paces[change].pauseMs) continue
      this.lacks.set(client, change)
      isNews = true
    }
    return isNews
  }

  /** Null if no client that can take a checkpoint lacks anything. */
  next(canTake: (client: PeerId) => boolean): Turn | null {
    const { atMs: lastMs, bytes, encodingMs } = this.last
    let first: Turn | null = null
    for (const [client, lack] of this.lacks) {
      if (lack === null || !canTake(client)) continue
      const { bytesPerMs, pauseMs } = paces[lack]
      const atMs = lastMs + Math.max(pauseMs, bytes / bytesPerMs, Math.min(encodingMs, encodingMsMax) / encodingShare)
      if (first === null || atMs < first.atMs) first = { client, atMs }
    }
    return first
  }

  served({ atMs, client }: Turn, cost: Cost): void {
    if (this.lacks.delete(client)) this.lacks.set(client, null)
    this.last = { atMs, ...cost }
  }
}
