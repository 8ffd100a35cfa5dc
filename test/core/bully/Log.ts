/**
 * A minimal replicated log, which gives the election its weights and the cuts of its handovers. A new host asks its followers for their log heads,
 * adopts the furthest, then appends and replicates entries.
 */
import type { PeerId } from "../../../src/protocol/Ids.ts"
import { compare, equals, ref, type Reign, type ReignRef } from "../../../src/protocol/Reign.ts"

/** A log head. */
export interface Entry {
  readonly seq: number
  readonly reign: ReignRef
}

export type LogMessage =
  | { readonly _tag: "sync-request"; readonly reign: ReignRef }
  | { readonly _tag: "sync-answer"; readonly reign: ReignRef; readonly end: Entry | null }
  | { readonly _tag: "replicate"; readonly reign: ReignRef; readonly end: Entry }

const furtherThan = (a: Entry | null, b: Entry | null): boolean => {
  if (a === null) return false
  if (b === null) return true
  return (compare(a.reign, b.reign) || a.seq - b.seq) > 0
}

/** What the log needs from its node. */
export interface LogOwner {
  readonly id: PeerId
  readonly livePeers: () => ReadonlyArray<PeerId>
  readonly send: (to: PeerId, message: LogMessage) => void
}

export class Log {
  end: Entry | null = null
  private reign: Reign | null = null
  private role: "host" | "peer" | "electing" = "electing"
  private running = false
  /** This node's last reign in which every peer answered. */
  private asked: ReignRef | null = null
  private answers = new Map<PeerId, Entry | null>()
  /** A sync request from a reign that this node has not accepted yet. */
  private early: { readonly from: PeerId; readonly reign: ReignRef } | null = null

  constructor(private readonly owner: LogOwner) {}

  /** Peers known to be fully caught up. */
  get followers(): ReadonlyArray<PeerId> {
    return this.running ? [...this.answers.keys()] : []
  }

  stand(role: "host" | "peer" | "electing", reign: Reign | null, over: ReadonlyArray<ReignRef>): void {
    const news = !equals(reign, this.reign)
    this.role = role
    if (news) {
      this.reign = reign
      this.running = false
      this.answers = new Map()
      if (this.early !== null && equals(this.early.reign, reign)) this.answer(this.early.from)
    }
    if (role !== "host" || this.running || this.reign === null) return
    for (const peer of this.owner.livePeers()) this.ask(peer)
    // If this node's previous reign had not heard from every peer, the new reign must still do so.
    const whole = over.every((ended) => ended.host !== this.owner.id || equals(ended, this.asked))
    if (over.length > 0 && whole) this.begin()
    else this.settle()
  }

  ask(peer: PeerId): void {
    if (this.reign !== null && this.reign.host === this.owner.id && this.role === "host") {
      this.owner.send(peer, { _tag: "sync-request", reign: ref(this.reign) })
    }
  }

  settle(): void {
    if (this.running || this.role !== "host" || this.reign === null) return
    if (this.owner.livePeers().some((peer) => !this.answers.has(peer))) return
    for (const end of this.answers.values()) if (furtherThan(end, this.end)) this.end = end
    this.begin()
  }

  private begin(): void {
    this.running = true
    this.asked = ref(this.reign!)
    for (const peer of this.answers.keys()) this.replicate(peer)
  }

  /** Asks again any peer that has not answered, and appends one entry. */
  tick(): void {
    if (this.role !== "host") return
    for (const peer of this.owner.livePeers()) if (!this.answers.has(peer)) this.ask(peer)
    if (!this.running) return
    this.end = { seq: (this.end?.seq ?? 0) + 1, reign: ref(this.reign!) }
    for (const peer of this.answers.keys()) this.replicate(peer)
  }

  private replicate(peer: PeerId): void {
    if (this.end !== null) this.owner.send(peer, { _tag: "replicate", reign: ref(this.reign!), end: this.end })
  }

  private answer(to: PeerId): void {
    this.early = null
    this.owner.send(to, { _tag: "sync-answer", reign: ref(this.reign!), end: this.end })
  }

  receive(from: PeerId, message: LogMessage): void {
    if (message._tag === "sync-request") {
      if (equals(this.reign, message.reign)) this.answer(from)
      else if (this.reign === null || compare(message.reign, this.reign) > 0) {
        this.early = { from, reign: message.reign }
      }
      return
    }
    if (!equals(this.reign, message.reign)) return
    switch (message._tag) {
      case "sync-answer":
        this.answers.set(from, message.end)
        if (this.running) this.replicate(from)
        else this.settle()
        return
      case "replicate":
        if (this.role !== "peer" || from !== this.reign!.host) return
        this.end = message.end
    }
  }

  gone(peer: PeerId): void {
    this.answers.delete(peer)
    this.settle()
  }
}
