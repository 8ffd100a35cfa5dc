/** Holds the session data of pages that are about to open here. Each entry goes to the first tab that has its ticket. */
import { Clock, Effect } from "effect"
import { randomBytes } from "node:crypto"
import type { PageSession } from "../../../protocol/Moving.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { isSecret } from "../../network/sockets/RequestChecks.ts"

/** How long a ticket is valid, in milliseconds. This allows a slow machine to start its browser. */
export const keptMs = 60_000
/** A player on a slow link who has lost the seat meanwhile should still get in. */
const keptWithSeatMs = 600_000
/**
 * The maximum number of tickets, enough for all players of a failed node to move at once. A new ticket evicts the
 * oldest.
 */
export const ticketsMax = 1_024

interface Entry {
  readonly session: PageSession
  readonly untilMs: number
  readonly claimant?: string
}

export const make = (): Pick<PageSocket, "collect" | "keep"> => {
  const kept = new Map<string, Entry>()
  return {
    keep: (session) =>
      Effect.map(Clock.currentTimeMillis, (nowMs) => {
        for (const [ticket, { untilMs }] of kept) {
          if (untilMs > nowMs && kept.size < ticketsMax) break
          kept.delete(ticket)
        }
        const ticket = randomBytes(16).toString("hex")
        kept.set(ticket, { session, untilMs: nowMs + (session.seat === null ? keptMs : keptWithSeatMs) })
        return ticket
      }),
    collect: (ticket, claimant) =>
      Effect.map(Clock.currentTimeMillis, (nowMs) => {
        const found = kept.get(ticket)
        if (found === undefined || found.untilMs <= nowMs) return null
        if (found.claimant !== undefined && !isSecret(claimant ?? "", found.claimant)) return null
        if (claimant === undefined) kept.delete(ticket)
        else kept.set(ticket, { ...found, claimant })
        return found.session
      })
  }
}
