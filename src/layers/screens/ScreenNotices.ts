/** Notifies clients of host changes, rollbacks, and rooms that have ended or cannot continue. */
import { Effect, Stream } from "effect"
import type { EndReason } from "../../protocol/Event.ts"
import { encodeBody, withNumber } from "../../protocol/Frame.ts"
import { type Client, endOf, type Notice, type SeatError } from "../../services/GameClient.ts"
import { errand } from "../../services/Organs.ts"
import { refuse } from "./Refusals.ts"
import { encode, type Screen } from "./Screen.ts"
import { StoredLosses } from "./StoredLosses.ts"

/** Sends a notice to the clients that it concerns. */
const notify = (screens: ReadonlySet<Screen>, notice: Notice): void => {
  if ("_tag" in notice) {
    const body = encode(notice)
    for (const screen of screens) if ((notice.room ?? screen.room) === screen.room) screen.send(body)
    return
  }
  if ("ended" in notice) return notifyEnd(screens, notice)
  const body = encodeBody({ ...notice.lost, ...(notice.wasStored && { wasStored: true }) }, "msgpack")
  for (const screen of screens) {
    if (screen.room !== notice.room) continue
    screen.send(withNumber(body, "subscription", screen.subscription))
  }
}

const notifyEnd = (
  screens: ReadonlySet<Screen>,
  { ended, room }: Extract<Notice, { readonly ended: EndReason }>
): void => {
  const error = endOf(ended)
  for (const screen of screens) if (screen.room === room) refuse(screen, screen.subscription, error)
}

/** Sends the room's last view and the fate of the client's actions, and says why nothing more will come. */
export const notifyBarred = (client: Client, screen: Screen, error: SeatError): void => {
  const shown = screen.feed?.newest
  const isSealed = shown != null && client.isSealed?.(shown) === true
  screen.resync()
  refuse(screen, screen.subscription, error, isSealed ? screen.actions?.result() ?? null : undefined)
}

/** Forwards the node's notices. Returns the losses that still wait for their clients. */
export const forward = Effect.fnUntraced(
  function*(client: Client, admitted: ReadonlySet<Screen>, now: () => number, flushViews: () => void) {
    const storedLosses = new StoredLosses<Screen>()
    yield* errand(
      "notice sender",
      Stream.runForEach(client.notices, (notice) =>
        Effect.sync(() => {
          // A client ignores the views that follow its room's end.
          if ("ended" in notice) flushViews()
          if ("wasStored" in notice) {
            // The player of another tab has not seen what this one had stored.
            storedLosses.hold(notice.room, now(), (screen) => screen.isTunnelled || notify(new Set([screen]), notice))
          } else notify(admitted, notice)
        }))
    )
    return storedLosses
  }
)
