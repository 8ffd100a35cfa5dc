/** Checks that a client of a game with secrets receives its own seat's private view, and nothing else that is hidden. */
import type { RoomState } from "../../core/Room.ts"
import type { ViewCodec } from "../../core/screen/ViewCodec.ts"
import { derive } from "../../core/SecretRandom.ts"
import { privateView } from "../../core/Secrets.ts"
import { firstDifferences } from "../../core/StateHash.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { ShownView } from "../../services/GameClient.ts"

/** Describes what is wrong with the view of `state` that the player with this name received, or returns null. */
export const leakIn = (
  game: AnyGame,
  codec: NonNullable<ViewCodec["own"]>,
  state: RoomState,
  name: string,
  { own, view }: ShownView
): string | null => {
  const { match, seats, secret } = state
  const received = JSON.stringify([view, own])
  if (secret !== undefined && [secret, derive(secret, match?.round ?? 0).key].some((key) => received.includes(key))) {
    return "the secret generator's key"
  }
  if (view.seatEvents !== undefined) return "the events of other seats"
  if (own === undefined) return null
  const record = seats.find(({ seat }) => seat === own.seat)
  if (record?.profile.name !== name) return `the private view of seat ${own.seat}, which is not its own`
  const { ack, seat } = own
  const events = state.seatEvents?.[seat]
  const expected = codec.held({ seat, ack, privateView: privateView(game, state, seat), ...(events && { events }) })
  const [difference] = firstDifferences(expected, codec.held(own), 1)
  return difference === undefined ? null : `a private view that differs from its seat's in ${difference.path}`
}
