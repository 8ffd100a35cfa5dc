/**
 * Brings a host's followers up to date. They get the events that they lack, or a snapshot if those events are no longer
 * in memory or their log has diverged.
 */
import { Effect } from "effect"
import { weightOfEvents } from "../../../core/data/codec/Weight.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import { isEndOf, type StoredRoom } from "../../../core/replication/RoomStore.ts"
import * as Nonces from "../../../core/room/Nonces.ts"
import { snapshotBytesMax } from "../../../games/StateProblems.ts"
import type { Cut, EndReason, Event, Head, RoomSnapshot } from "../../../protocol/Event.ts"
import type { PeerId, RoomId, Seq } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/Reign.ts"
import type { ProgressMessage } from "../../../protocol/Replication.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"
import { announce } from "./UnusableCopies.ts"

type MessageOf<T> = Extract<ProgressMessage, { readonly _tag: T }>

/** Null if the events might not fit into one message, in which case a snapshot replaces them. */
const sendable = (events: ReadonlyArray<Event> | null): ReadonlyArray<Event> | null =>
  events !== null && weightOfEvents(events) <= snapshotBytesMax ? events : null

/** The events that the peer lacks after this head, or null if it needs a snapshot. */
const eventsFor = (context: HostContext, peer: PeerId, stored: StoredRoom, head: Pick<Head, "reign" | "seq">) =>
  context.deploying.deploy.hasOtherRules(peer) ? null : sendable(stored.recent.after(head))

/** Sends the events that follow a head within this log. */
const resending =
  ({ links }: HostContext, counters: { eventsResent: number }) =>
  (
    hosting: Hosting,
    peer: PeerId,
    room: RoomId,
    after: Pick<Head, "reign">,
    { events, shown }: { readonly events: ReadonlyArray<Event>; readonly shown: Seq }
  ) => {
    counters.eventsResent += events.length
    return links.send(peer, "replication", {
      _tag: "events",
      reign: hosting.reign,
      logs: [{ room, after: equals(after.reign, hosting.reign) ? null : after.reign, events, shown, digest: null }]
    })
  }

export const make = (context: HostContext, { compared }: Ordering) => {
  const { links, nowMs, sequencer: { idle }, store } = context
  /** Each search reapplies seconds of play, so peers must not be able to keep the host busy with them. */
  const searches = new TokenBucket(1, 8, nowMs())
  const counters = { eventsResent: 0, snapshotsSent: 0 }

  const resend = resending(context, counters)

  const sendSnapshot = (
    hosting: Hosting,
    peer: PeerId,
    room: RoomId,
    why: "join" | "lag" | "differs",
    other?: RoomSnapshot
  ) => {
    const state = store.get(room)?.state
    if (state === undefined) return Effect.void
    counters.snapshotsSent += 1
    if (!context.isOpaque(room)) compared.add(state)
    hosting.followers.feeds.get(peer)?.reset(state, nowMs())
    return links.send(peer, "replication", {
      _tag: "snapshot",
      reign: hosting.reign,
      snapshot: state,
      shown: hosting.shownThere(state, context.tipOf(state), nowMs()),
      why,
      ...(other && { compared: other })
    })
  }

  const catchUp = (hosting: Hosting, peer: PeerId, room: RoomId, head: Head | undefined): Effect.Effect<unknown> => {
    const stored = store.get(room)
    if (stored === undefined) return Effect.void
    // The next event tells the follower how much it may show.
    idle?.nudge(stored.state)
    if (head === undefined) return sendSnapshot(hosting, peer, room, "join")
    const events = Nonces.differs(stored.state, head.reign, head.nonce) ? null : eventsFor(context, peer, stored, head)
    if (events === null) return sendSnapshot(hosting, peer, room, "lag")
    hosting.followers.holds(peer, room, head.seq)
    if (events.length === 0) return Effect.void
    const shown = hosting.shownThere(stored.state, context.tipOf(stored.state), nowMs())
    return resend(hosting, peer, room, head, { events, shown })
  }

  /** Ends a peer's log of a room that this node does not have. */
  const close = (hosting: Hosting, peer: PeerId, { reign, room, seq }: Head, why: EndReason = "elsewhere") => {
    const ended: Event = { _tag: "ended", seq: seq + 1 as Seq, why }
    hosting.followers.closes(peer, room, ended.seq)
    return resend(hosting, peer, room, { reign }, { events: [ended], shown: ended.seq })
  }

  /**
   * Handles a room that only the peer has. Either it was opened on the peer's side of a partition, and is fetched and
   * continued; or it ended without the peer, whose log is then closed at its current end.
   */
  const settle = (hosting: Hosting, peer: PeerId, head: Head): Effect.Effect<unknown> => {
    const end = store.head(head.room)
    return isEndOf(end, head) || context.port?.isDeleted(head) === true
      ? close(hosting, peer, head, end?.why)
      : links.send(peer, "sync", { _tag: "sync-fetch", reign: hosting.reign, room: head.room })
  }

  return {
    close,
    counters,
    sendSnapshot,

    /** Has the follower acknowledge the room again, if no later event will make it do so. */
    askAgain: (hosting: Hosting, peer: PeerId, { room, seq }: Cut): Effect.Effect<unknown> =>
      store.get(room)?.state.seq === seq ? sendSnapshot(hosting, peer, room, "lag") : Effect.void,

    /** A follower applied the same events and got a different state. */
    differs: (hosting: Hosting, peer: PeerId, { hashes, room, seq }: MessageOf<"differs">) =>
      sendSnapshot(
        hosting,
        peer,
        room,
        "differs",
        hashes && searches.take(1, nowMs()) ? compared.firstOther(room, seq, hashes) : undefined
      ),

    /** Brings a peer that has reported its heads to the end of all logs. From then on it receives every event. */
    activate: (hosting: Hosting, peer: PeerId, told: ReadonlyArray<Head>): Effect.Effect<void> =>
      Effect.suspend(() => {
        hosting.followers.add(peer, context.deploying.deploy.hasOtherRules(peer))
        const heads = told.filter(({ ended }) => ended !== true)
        // A node that lost its logs trusts them again from the first event that it applies, so all rooms must precede that.
        const kept = hosting.sync.quorum !== null && hosting.sync.forgetful.has(peer) ? [] : heads
        const each = store.ids().map((room) =>
          Effect.suspend(() => catchUp(hosting, peer, room, kept.find((one) => one.room === room)))
        )
        const others = heads.filter(({ room }) => store.get(room) === undefined)
        // The follower stores the blocked rooms first, so it has them by the time that it counts as a holder.
        return Effect.all(
          [announce(context, hosting, [peer]), ...each, ...others.map((head) => settle(hosting, peer, head))],
          { discard: true }
        )
      }),

    /** A follower received events that do not continue its log. */
    missing: (hosting: Hosting, peer: PeerId, { head, room }: MessageOf<"missing">) => {
      const stored = store.get(room)
      const events = head === null || stored === undefined ? null : eventsFor(context, peer, stored, head)
      if (head === null || events === null || events.length === 0) return sendSnapshot(hosting, peer, room, "lag")
      idle?.nudge(stored!.state)
      return resend(hosting, peer, room, head, { events, shown: stored?.shown?.seq ?? head.seq })
    }
  }
}
