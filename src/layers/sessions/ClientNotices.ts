/** Notifies clients of host changes, rollbacks, and rooms that have ended or cannot continue. */
import { Effect, Stream } from "effect"
import { encodeBody, withNumber } from "../../protocol/Frame.ts"
import { endOf, type Notice, type SeatError } from "../../services/clients/GameClient.ts"
import type * as Complete from "../../services/node/Complete.ts"
import { errand } from "../../services/node/Organs.ts"
import { refuse } from "./Refusals.ts"
import { encode, type Screen } from "./ClientSession.ts"
import { StoredLosses } from "./StoredLosses.ts"

/** Sends a notice to the clients that it concerns. */
const notify = (screens: Iterable<Screen>, notice: Notice): void => {
  if ("_tag" in notice) {
    const body = encode(notice)
    for (const screen of screens) screen.send(body)
  } else if ("ended" in notice) {
    const error = endOf(notice.ended)
    for (const screen of screens) {
      screen.sendLastView()
      refuse(screen, screen.subscription, error)
    }
  } else {
    const body = encodeBody({ ...notice.lost, ...(notice.wasStored && { wasStored: true }) }, "msgpack")
    for (const screen of screens) screen.send(withNumber(body, "subscription", screen.subscription))
  }
}

/** Sends the room's last view and the fate of the client's actions, and says why nothing more will come. */
export const notifyBarred = (client: Complete.GameClient, screen: Screen, error: SeatError): void => {
  const shown = screen.feed?.newest
  const isSealed = shown != null && client.isSealed(shown)
  screen.resync()
  screen.sendLastView()
  refuse(screen, screen.subscription, error, isSealed ? screen.actions?.result() ?? null : undefined)
}

interface Feeds {
  readonly showAll: () => void
  readonly screensIn: (room: string) => ReadonlyArray<Screen>
}

/** Forwards the node's notices. Returns the losses that still wait for their clients. */
export const forward = Effect.fnUntraced(
  function*(
    client: Complete.GameClient,
    admitted: ReadonlySet<Screen>,
    now: () => number,
    { screensIn, showAll }: Feeds
  ) {
    const storedLosses = new StoredLosses<Screen>()
    const forwardOne = (notice: Notice): void => {
      // A client ignores the views that follow its room's end.
      if ("ended" in notice) showAll()
      if (!("wasStored" in notice)) return notify(notice.room == null ? admitted : screensIn(notice.room), notice)
      // The player of another tab has not seen what this one had stored.
      storedLosses.hold(notice.room, now(), (screen) => screen.isTunnelled || notify([screen], notice))
      for (const screen of screensIn(notice.room)) screen.moved()
    }
    yield* errand("notice sender", Stream.runForEach(client.notices, (notice) => Effect.sync(() => forwardOne(notice))))
    return storedLosses
  }
)
