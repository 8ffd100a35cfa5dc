/**
 * Notices of undone play from before this node's restart. The node learns of such a loss as it rejoins, usually before
 * its players have reconnected, so each notice is held for the clients that open its room soon afterwards.
 */
import type { RoomId } from "../../protocol/Ids.ts"

const heldMs = 30_000

export class StoredLosses<Client extends { readonly room: string | null }> {
  private readonly held = new Map<
    string | null,
    { readonly send: (client: Client) => void; readonly untilMs: number; readonly sent: WeakSet<Client> }
  >()

  hold(room: RoomId, nowMs: number, send: (client: Client) => void): void {
    this.held.set(room, { send, untilMs: nowMs + heldMs, sent: new WeakSet() })
  }

  /** Sends each notice to the clients of its room that have not had it. */
  deliver(clients: Iterable<Client>, nowMs: number): void {
    for (const [room, { untilMs }] of this.held) if (nowMs > untilMs) this.held.delete(room)
    if (this.held.size === 0) return
    for (const client of clients) {
      const notice = this.held.get(client.room)
      if (notice === undefined || notice.sent.has(client)) continue
      notice.sent.add(client)
      notice.send(client)
    }
  }
}
