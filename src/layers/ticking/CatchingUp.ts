/**
 * How a host's followers get what they lack of the logs: the events after what they hold, or the whole room where those are
 * gone, or where what they hold is another log's.
 */
import { Effect } from "effect"
import { TokenBucket } from "../../core/admission/TokenBucket.ts"
import { isEndOf } from "../../core/RoomStore.ts"
import type { Event, Head, RoomSnapshot } from "../../protocol/Event.ts"
import type { PeerId, RoomId, Seq } from "../../protocol/Ids.ts"
import { equals } from "../../protocol/Reign.ts"
import type { ProgressMessage } from "../../protocol/Replication.ts"
import type { Desk } from "./Desk.ts"
import type { Hosting } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"

type MessageOf<T> = Extract<ProgressMessage, { readonly _tag: T }>

export const make = (desk: Desk, { compared }: Ordering) => {
  const { links, nowMs, store } = desk
  /** Each folds some seconds once more: nobody is to keep a host busy with that. */
  const searches = new TokenBucket(1, 8, nowMs())
  const counters = { eventsResent: 0, snapshotsSent: 0 }

  /** Events that come after a head which is part of this log. */
  const resend = (
    mine: Hosting,
    peer: PeerId,
    room: RoomId,
    after: Pick<Head, "reign">,
    { events, shown }: { readonly events: ReadonlyArray<Event>; readonly shown: Seq }
  ) => {
    counters.eventsResent += events.length
    return links.send(peer, "replication", {
      _tag: "events",
      reign: mine.reign,
      logs: [{ room, after: equals(after.reign, mine.reign) ? null : after.reign, events, shown, digest: null }]
    })
  }

  const sendSnapshot = (
    mine: Hosting,
    peer: PeerId,
    room: RoomId,
    why: "join" | "lag" | "differs",
    other?: RoomSnapshot
  ) => {
    const state = store.get(room)?.state
    if (state === undefined) return Effect.void
    counters.snapshotsSent += 1
    compared.add(state)
    return links.send(peer, "replication", {
      _tag: "snapshot",
      reign: mine.reign,
      snapshot: state,
      shown: mine.followers.shownThere(room, desk.tipOf(state), nowMs()),
      why,
      ...(other && { compared: other })
    })
  }

  const catchUp = (mine: Hosting, peer: PeerId, room: RoomId, head: Head | undefined): Effect.Effect<unknown> => {
    const stored = store.get(room)
    if (stored === undefined) return Effect.void
    const events = head === undefined ? null : stored.recent.after(head)
    if (head === undefined || events === null) {
      return sendSnapshot(mine, peer, room, head === undefined ? "join" : "lag")
    }
    mine.followers.holds(peer, room, head.seq)
    if (events.length === 0) return Effect.void
    return resend(mine, peer, room, head, {
      events,
      shown: mine.followers.shownThere(room, desk.tipOf(stored.state), nowMs())
    })
  }

  /**
   * A room that only the peer has. It was opened on its side of a split, and goes on from there; or it has ended without the
   * peer, whose log of it is closed where it stands.
   */
  const settle = (mine: Hosting, peer: PeerId, head: Head): Effect.Effect<unknown> => {
    const { reign, room, seq } = head
    const end = store.head(room)
    if (!isEndOf(end, head)) {
      return links.send(peer, "sync", { _tag: "sync-fetch", reign: mine.reign, room })
    }
    const ended: Event = { _tag: "ended", seq: seq + 1 as Seq, why: end?.why ?? "elsewhere" }
    return resend(mine, peer, room, { reign }, { events: [ended], shown: ended.seq })
  }

  return {
    counters,

    /** A follower has folded the same events to another state. */
    differs: (mine: Hosting, peer: PeerId, { hashes, room, seq }: MessageOf<"differs">) =>
      sendSnapshot(
        mine,
        peer,
        room,
        "differs",
        hashes && searches.take(1, nowMs()) ? compared.firstOther(room, seq, hashes) : undefined
      ),

    /** Brings a peer that has told its heads to the end of all logs; from then on it gets everything. */
    activate: (mine: Hosting, peer: PeerId, told: ReadonlyArray<Head>): Effect.Effect<void> =>
      Effect.suspend(() => {
        mine.followers.add(peer)
        const heads = told.filter(({ ended }) => ended !== true)
        const each = store.ids().map((room) =>
          Effect.suspend(() => catchUp(mine, peer, room, heads.find((one) => one.room === room)))
        )
        const others = heads.filter(({ room }) => store.get(room) === undefined)
        return Effect.all([...each, ...others.map((head) => settle(mine, peer, head))], { discard: true })
      }),

    /** What a follower got does not go on from where its log ends. */
    missing: (mine: Hosting, peer: PeerId, { head, room }: MessageOf<"missing">) => {
      const stored = store.get(room)
      const events = head === null ? null : stored?.recent.after(head) ?? null
      if (head === null || events === null || events.length === 0) return sendSnapshot(mine, peer, room, "lag")
      return resend(mine, peer, room, head, { events, shown: stored?.shown?.seq ?? head.seq })
    }
  }
}
