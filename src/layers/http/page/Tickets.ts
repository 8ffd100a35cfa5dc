/** Holds the session data of pages that are about to open here. Each entry can be collected once, with its ticket. */
import { Clock, Effect } from "effect"
import { randomBytes } from "node:crypto"
import type { PageSession } from "../../../protocol/Moving.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"

/** How long a ticket is valid, in milliseconds. This allows a slow machine to start its browser. */
export const keptMs = 60_000
/**
 * The maximum number of tickets, enough for all players of a failed node to move at once. A new ticket evicts the
 * oldest.
 */
export const ticketsMax = 1_024

export const make = (): Pick<PageSocket, "collect" | "keep"> => {
  const kept = new Map<string, { readonly session: PageSession; readonly untilMs: number }>()
  return {
    keep: (session) =>
      Effect.map(Clock.currentTimeMillis, (nowMs) => {
        for (const [ticket, { untilMs }] of kept) {
          if (untilMs > nowMs && kept.size < ticketsMax) break
          kept.delete(ticket)
        }
        const ticket = randomBytes(16).toString("hex")
        kept.set(ticket, { session, untilMs: nowMs + keptMs })
        return ticket
      }),
    collect: (ticket) =>
      Effect.map(Clock.currentTimeMillis, (nowMs) => {
        const found = kept.get(ticket)
        kept.delete(ticket)
        return found === undefined || found.untilMs <= nowMs ? null : found.session
      })
  }
}
