/** Notifies clients of host changes, rollbacks, and rooms that have ended or cannot continue. */
import { Effect, Stream } from "effect"
import { encodeBody, withNumber } from "../../protocol/Frame.ts"
import { endOf, type Notice, type SeatError } from "../../services/clients/GameClient.ts"
import type * as Complete from "../../services/node/Complete.ts"
import { errand } from "../../services/node/Organs.ts"
import { type ClientSession, encode } from "./ClientSession.ts"
import { refuse } from "./Refusals.ts"
import { StoredLosses } from "./StoredLosses.ts"

/** Sends a notice to the clients that it concerns. */
const notify = (sessions: Iterable<ClientSession>, notice: Notice): void => {
  if ("_tag" in notice) {
    const body = encode(notice)
    for (const session of sessions) session.send(body)
  } else if ("ended" in notice) {
    const error = endOf(notice.ended)
    for (const session of sessions) {
      session.sendLastView()
      refuse(session, session.subscription, error)
    }
  } else {
    const body = encodeBody({ ...notice.lost, ...(notice.wasStored && { wasStored: true }) }, "msgpack")
    for (const session of sessions) session.send(withNumber(body, "subscription", session.subscription))
  }
}

/** Sends the room's last view and the fate of the client's actions, and says why nothing more will come. */
export const notifyBarred = (gameClient: Complete.GameClient, session: ClientSession, error: SeatError): void => {
  const shown = session.feed?.newest
  const isSealed = shown != null && gameClient.isSealed(shown)
  session.resync()
  session.sendLastView()
  refuse(session, session.subscription, error, isSealed ? session.actions?.result() ?? null : undefined)
}

interface Feeds {
  readonly showAll: () => void
  readonly sessionsIn: (room: string) => ReadonlyArray<ClientSession>
}

/** Forwards the node's notices. Returns the losses that still wait for their clients. */
export const forward = Effect.fnUntraced(
  function*(
    gameClient: Complete.GameClient,
    admitted: ReadonlySet<ClientSession>,
    now: () => number,
    { sessionsIn, showAll }: Feeds
  ) {
    const storedLosses = new StoredLosses<ClientSession>()
    const forwardOne = (notice: Notice): void => {
      // A client ignores the views that follow its room's end.
      if ("ended" in notice) showAll()
      if (!("wasStored" in notice)) return notify(notice.room == null ? admitted : sessionsIn(notice.room), notice)
      // The player of another tab has not seen what this one had stored.
      storedLosses.hold(notice.room, now(), (session) => session.isTunnelled || notify([session], notice))
      for (const session of sessionsIn(notice.room)) session.moved()
    }
    yield* errand(
      "notice sender",
      Stream.runForEach(gameClient.notices, (notice) => Effect.sync(() => forwardOne(notice)))
    )
    return storedLosses
  }
)
