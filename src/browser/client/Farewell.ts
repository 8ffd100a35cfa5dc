/** Delivers a `leave` that a closed room's own connection could not, through a client that the app never sees. */
import type { TokenChain } from "../../protocol/SeatTokens.ts"
import { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import type { Opening } from "./Opening.ts"
import type { Token } from "./SignIn.ts"

const farewellMs = 30_000

/**
 * Call it while `old` still has its seat. Returns a function to call once the `leave` has been sent and before `old` is
 * closed. The tokens are copied, because the stored ones may soon be those of a later `connect`.
 */
export const farewellOf = (old: Client, { clock, nodes, seats, tab }: Opening, token?: Token): (() => void) | null => {
  const { canLeave, mayCancel, session: { options, room, seat } } = old
  if (room === null || seat === null) return null
  const endMs = clock.nowMs() + farewellMs
  const retry = { ...seat.retry, isLeaving: true } as const
  let chain: TokenChain | null = seats.tokensOf(room).read()
  const release = tab?.retain?.() ?? (() => {})
  const drain = ({ connection }: Client): void => connection.drain((hasArrived) => hasArrived ? release() : attempt())

  const attempt = (): void => {
    if (clock.nowMs() >= endMs) return release()
    const close = (): void => {
      cancel()
      client.close()
    }
    const stop = (): void => {
      close()
      release()
    }
    const cancel = clock.after(endMs - clock.nowMs(), stop)
    const enter = (): void => client.enter(room, { token: seat.token, profile: seat.profile, retry }, seat.profile.name)
    const client: Client = new Client(
      {
        link: () => {},
        error: () => {},
        seek: () => nodes.find().then((found) => found instanceof ClientError ? null : found, () => null),
        resumed: enter,
        refused: stop,
        output: (output) => {
          if (output._tag === "refused") return stop()
          if (!client.canLeave) return
          client.leave(mayCancel)
          drain(client)
          close()
        }
      },
      { read: () => chain, write: (next) => chain = next },
      clock,
      token,
      undefined,
      { sender: options.sender }
    )
    client.signIn.guest = old.signIn.guest
    client.connection.slackMs = old.connection.slackMs
    enter()
    client.start(old.connection.endpoint!)
  }
  return () => canLeave ? drain(old) : attempt()
}
