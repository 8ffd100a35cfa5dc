/**
 * Which cards a tab has received on each link, and which it still has to send there. A replica passes on its peers'
 * own cards, and to light clients also those that it has second-hand. A light client passes on nothing. So no card
 * travels in a circle, and each one disappears with its tab's last link.
 */
import { type Card, type CardNews, cardsMax } from "../../../protocol/Card.ts"
import type { PeerId } from "../../../protocol/Ids.ts"

export interface Entry {
  readonly card: Card
  /**
   * The best way on which the card has arrived: the tab's own `link`, a `replica` that is linked with it, or only the
   * `meeting`. Anybody with the invitation can send a card there, including a tab that is not admitted.
   */
  readonly via: "link" | "replica" | "meeting"
}

/** A bid is repeated at the meeting, and forgotten when three in a row are missing. */
export const bidEveryMs = 1_000
const bidKeptMs = 3.5 * bidEveryMs

const compare = (a: Card, b: Card): number => a.incarnation - b.incarnation || a.revision - b.revision

export class CardTable {
  private readonly links = new Map<PeerId, { readonly received: Map<PeerId, Card>; sent: Map<PeerId, Card> }>()
  private readonly bids = new Map<PeerId, { readonly card: Card; readonly untilMs: number }>()

  constructor(private readonly self: PeerId) {}

  linked(peer: PeerId): void {
    this.links.set(peer, { received: new Map(), sent: new Map() })
  }

  unlinked(peer: PeerId): void {
    this.links.delete(peer)
    this.bids.delete(peer)
  }

  receive(from: PeerId, { cards, gone }: CardNews): void {
    const received = this.links.get(from)?.received
    if (received === undefined) return
    for (const id of gone) received.delete(id)
    for (const card of cards) if (received.size < cardsMax || received.has(card.id)) received.set(card.id, card)
  }

  hearBid(card: Card, nowMs: number): void {
    const known = this.bids.get(card.id)?.card
    if (known === undefined ? this.bids.size >= cardsMax : compare(card, known) < 0) return
    this.bids.set(card.id, { card, untilMs: nowMs + bidKeptMs })
  }

  /** Forgets old bids, and returns when to call it again. */
  expire(nowMs: number): number {
    for (const [id, { untilMs }] of this.bids) if (untilMs <= nowMs) this.bids.delete(id)
    return Math.min(...Array.from(this.bids.values(), ({ untilMs }) => untilMs))
  }

  entries(admits: (id: PeerId) => boolean): ReadonlyMap<PeerId, Entry> {
    const all = new Map<PeerId, Entry>()
    const add = (card: Card | undefined, via: Entry["via"]): void => {
      if (card === undefined || card.id === this.self) return
      const known = all.get(card.id)
      const isBetter = known === undefined
        ? all.size < cardsMax - 1 && admits(card.id)
        : known.via === via && compare(card, known.card) > 0
      if (isBetter) all.set(card.id, { card, via })
    }
    for (const [peer, { received }] of this.links) add(received.get(peer), "link")
    for (const { received } of this.links.values()) for (const card of received.values()) add(card, "replica")
    for (const { card } of this.bids.values()) add(card, "meeting")
    return all
  }

  /**
   * What to send the peer now, if anything. With `isUrgent`, a light client gets nothing unless a replica's card has
   * changed, because the rest can wait for a batch.
   */
  takeNews(
    to: { readonly peerId: PeerId; readonly role: "replica" | "light" },
    own: Card,
    entries: ReadonlyMap<PeerId, Entry>,
    isUrgent: boolean
  ): CardNews | null {
    const link = this.links.get(to.peerId)
    if (link === undefined) return null
    const due = new Map([[own.id, own]])
    for (const [id, { card, via }] of own.role === "replica" ? entries : []) {
      if (id !== to.peerId && (via === "link" || (via === "replica" && to.role === "light"))) due.set(id, card)
    }
    const { sent } = link
    const cards = [...due.values()].filter((card) => !sent.has(card.id) || compare(card, sent.get(card.id)!) !== 0)
    const gone = [...sent.keys()].filter((id) => !due.has(id))
    const canWait = to.role === "light" && cards.every((card) => card !== own && card.role === "light")
    if (cards.length + gone.length === 0 || (isUrgent && canWait)) return null
    link.sent = due
    return { cards, gone }
  }
}
