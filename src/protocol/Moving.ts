/**
 * How a page moves to another node. It posts its state to that node and receives a ticket. Only the ticket
 * appears in the URL that the browser then opens, because URLs end up in the history and a ticket is short-lived and serves
 * only one tab.
 */
import { Schema } from "effect"
import { Profile, RoomId, SeatToken } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { TokenChain } from "./SeatTokens.ts"

/** 128 random bits in hex: a page's key, or a ticket. */
export const Secret = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))

/** The state that a page posts to `move`, relative to the other page's URL. */
export const PageSession = Schema.Struct({
  /** The other page's key, which authorises the request. */
  key: Secret,
  /** The room being played or watched, and the player. Null in the lobby. */
  seat: Schema.NullOr(
    Schema.Struct({
      room: RoomId,
      token: Schema.NullOr(SeatToken),
      profile: Profile,
      tokens: optional(TokenChain)
    })
  )
})
export type PageSession = typeof PageSession.Type

/** The response to `move`. */
export const Ticket = Schema.Struct({ ticket: Secret })

/**
 * What the page posts to `arrive` to get its state back. `claimant` is a random value that the tab has stored. With it, that
 * tab can use the ticket again, in case the response is lost or the page is reloaded.
 */
export const Claim = Schema.Struct({ ...Ticket.fields, claimant: optional(Secret) })

/** What a loading page posts to `api/hold`, so that its seat is kept meanwhile. */
export const Hold = Schema.Struct({ room: RoomId, token: SeatToken })

/** The maximum size of the posted state, in bytes. */
export const sessionBytesMax = 4_096
