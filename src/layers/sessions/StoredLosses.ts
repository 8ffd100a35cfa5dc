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

  /** Sends the notice of the client's room, unless the client has had it. */
  deliver(client: Client, nowMs: number): void {
    for (const [room, { untilMs }] of this.held) if (nowMs > untilMs) this.held.delete(room)
    const notice = this.held.get(client.room)
    if (notice === undefined || notice.sent.has(client)) return
    notice.sent.add(client)
    notice.send(client)
  }
}
