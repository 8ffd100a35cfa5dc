/** How a client replaces its seat's token with each move. See `protocol/SeatTokens`. */
import { earlierMax } from "../../../protocol/ForClients.inlined.ts"
import type { PeerId, SeatToken } from "../../../protocol/Ids.ts"
import type { TokenChain } from "../../../protocol/SeatTokens.ts"
import type { ClientMessage } from "../../../protocol/Session.ts"

/** Where a client keeps its seat's tokens. A `write` must be complete when it returns, because the move follows. */
export interface TokenStore {
  readonly read: () => TokenChain | null
  readonly write: (chain: TokenChain) => void
}

/**
 * Any unconfirmed token may be the seat's current one, and so may the last confirmed one. After this many, a client
 * repeats its last choice rather than forget one of them.
 */
const unconfirmedMax = earlierMax / 2

/** The chain with which to ask for a seat `at` a node and room. Asking there again repeats the same request. */
export const advanced = (known: TokenChain | null, token: SeatToken, at: string, next: SeatToken): TokenChain =>
  known?.token !== token
    ? { token, at, next, earlier: [], unconfirmed: 1 }
    : known.at === at || known.unconfirmed >= unconfirmedMax
    ? { ...known, at }
    : {
      token,
      at,
      next,
      earlier: [known.next, ...known.earlier].slice(0, earlierMax),
      unconfirmed: known.unconfirmed + 1
    }

/** If the message asks for a seat, stores the seat's next token and adds it. */
export const renewing = (
  store: TokenStore,
  message: ClientMessage,
  node: { readonly peerId: PeerId } | null,
  randomToken: () => SeatToken
): ClientMessage => {
  if (message._tag !== "join" || message.seat === null) return message
  const chain = advanced(store.read(), message.seat.token, `${node?.peerId} ${message.room}`, randomToken())
  store.write(chain)
  const seat = { ...message.seat, renewal: { next: chain.next, earlier: chain.earlier } }
  // The chain's tokens are all unconfirmed only until the client is first seated.
  return { ...message, seat, ...chain.unconfirmed <= chain.earlier.length && { returns: true } }
}

/** Records that a node has seated the client. */
export const confirm = (store: TokenStore): void => {
  const chain = store.read()
  if (chain?.unconfirmed) store.write({ ...chain, unconfirmed: 0 })
}
