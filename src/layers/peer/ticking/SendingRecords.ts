/** Sends state records to the followers that have other rules than their host. */
import { Effect } from "effect"
import { snapshotBytesMax } from "../../../games/StateProblems.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { LogEvents, ReplicationMessage } from "../../../protocol/Replication.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

type Records = Extract<ReplicationMessage, { readonly _tag: "records" }>["records"]

/** Records share a message up to this size. */
const batchBytes = 256 * 1024

/** Sends the records of these rooms that are due. `logs` have just been ordered; `all` leaves no tick out. */
export const sendRecords = (
  context: HostContext,
  hosting: Hosting,
  rooms: ReadonlyArray<RoomId>,
  logs: ReadonlyArray<LogEvents> | "all" = []
): Effect.Effect<void> => {
  const { followers, reign } = hosting
  const { links, store } = context
  if (followers.feeds.size === 0) return Effect.void
  const nowMs = context.nowMs()
  const isNeeded = followers.needsFeeds
  const isEveryTick = logs === "all" || context.deploying.stopsAbruptly
  const ordered = new Map(logs === "all" ? [] : logs.map(({ events, room }) => [room, events]))
  const sends: Array<Effect.Effect<unknown>> = []
  for (const [peer, feed] of followers.feeds) {
    const messages: Array<ReplicationMessage> = []
    let records: Array<Records[number]> = []
    let bytes: number = Infinity
    for (const room of rooms) {
      const state = store.get(room)?.state
      const held = isEveryTick ? Infinity : isNeeded ? followers.heldBy(peer, room) : null
      if (state === undefined || !feed.isDue(state, { events: ordered.get(room) ?? [], held, nowMs })) continue
      const record = feed.next(state, nowMs)
      const shown = hosting.shownThere(state, context.tipOf(state), nowMs)
      if (record === null || record.bytes.length > snapshotBytesMax) {
        // The link turns this into the news that the room is blocked.
        if (!followers.hasDeclined(peer, room)) {
          messages.push({ _tag: "snapshot", reign, snapshot: state, shown, why: "lag" })
        }
        feed.reset(state, nowMs)
        continue
      }
      bytes += record.bytes.length
      if (bytes > batchBytes) {
        records = []
        messages.push({ _tag: "records", reign, records })
        bytes = record.bytes.length
      }
      records.push({ room, shown, ...record })
    }
    if (rooms.length === store.ids().length) feed.keepOnly((room) => store.get(room) !== undefined)
    for (const message of messages) sends.push(links.send(peer, "replication", message))
  }
  return Effect.all(sends, { discard: true })
}
