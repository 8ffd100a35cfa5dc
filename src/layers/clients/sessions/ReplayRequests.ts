/** Gives the players of a match its replay's ticket, and passes clients' requests for replays on to a node that has them. */
import { Effect, Option, Schedule } from "effect"
import type { ReplayAnswer, ReplayQuery } from "../../../protocol/MatchReplay.ts"
import type { ShownView } from "../../../services/clients/GameClient.ts"
import { RoomPort } from "../../../services/clients/RoomPort.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ReplayDatabase } from "../../../services/storage/ReplayDatabase.ts"
import { retry } from "../../network/queues/Retry.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

/** Watchers must leave the runners' calls to the rooms. */
const requestsAtOnce = 4
/** Long enough for a failover. */
const retries = { schedule: Schedule.upTo(Schedule.spaced(250), 5_000) }

const unsupported: ReplayAnswer = { _tag: "refused", reason: "invalid", detail: "This node keeps no replays." }
const unavailable: ReplayAnswer = {
  _tag: "refused",
  reason: "unreachable",
  detail: "The server cannot read its replays at the moment."
}

export type TicketSender = (session: ClientSession, shown: ShownView) => void

/** Null if no replays are recorded here. */
export const ticketSender = Effect.gen(function*() {
  const { replayTicket, runners } = yield* ServedClient
  if ((yield* CurrentGame).replays === undefined || (runners ?? (yield* ReplayDatabase)) === null) return null
  const send: TicketSender = (session, shown) => {
    const seat = session.seating?.held.within(shown)
    const ticket = seat == null ? null : replayTicket(shown, seat)
    if (ticket !== null) session.send(encode(ticket))
  }
  return send
})

export const make = Effect.gen(function*() {
  const port = Option.getOrNull(yield* Effect.serviceOption(RoomPort))
  const inTurn = Effect.unsafeMakeSemaphore(requestsAtOnce).withPermits(1)
  return ({ access }: ClientSession, query: ReplayQuery): Effect.Effect<ReplayAnswer> =>
    port === null ? Effect.succeed(unsupported) : inTurn(
      port.operate({
        _tag: "replays",
        request: {
          _tag: "player",
          query,
          account: access?.account.id ?? null,
          ...access?.aliases && { aliases: access.aliases }
        }
      })
    ).pipe(
      retry({ ...retries, while: ({ reason }) => reason === "unavailable" }),
      Effect.match({
        onSuccess: ({ answer }) => answer,
        onFailure: ({ reason }) => reason === "unsupported" ? unsupported : unavailable
      })
    )
})
