/** The driver of `core/sync`: sends its requests and applies the answers. */
import { Effect } from "effect"
import { logsCodec } from "../../core/codec/Logs.ts"
import * as Room from "../../core/Room.ts"
import { headOf } from "../../core/RoomStore.ts"
import { optionRulesOf } from "../../core/Rules.ts"
import * as ColdStart from "../../core/sync/ColdStart.ts"
import * as Sync from "../../core/sync/Sync.ts"
import { mayRun } from "../../core/updates/RulesId.ts"
import { isWornOut, wear, wornMax } from "../../core/Wear.ts"
import { load } from "../../games/Load.ts"
import type { Head } from "../../protocol/Event.ts"
import { mainRoom, type PeerId, type RoomId } from "../../protocol/Ids.ts"
import { equals } from "../../protocol/Reign.ts"
import type { ProgressMessage } from "../../protocol/Replication.ts"
import * as Acknowledgements from "./Acknowledgements.ts"
import * as CatchingUp from "./CatchingUp.ts"
import * as ChangingRules from "./ChangingRules.ts"
import { received } from "./Deploying.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting, IsSure } from "./Hosting.ts"
import * as LateLogs from "./LateLogs.ts"
import type { Ordering } from "./Ordering.ts"
import * as Reminding from "./Reminding.ts"
import { reportBlock, reportUnread } from "./SyncWarnings.ts"
import * as UnusableCopies from "./UnusableCopies.ts"

type MessageOf<T> = Extract<ProgressMessage, { readonly _tag: T }>

export type Syncing = ReturnType<typeof make>

/** Stops waiting for a peer's acknowledgements. */
const dropping = (context: HostContext, { showWhatIsHeld }: Ordering, isSure: IsSure) =>
  Effect.fnUntraced(function*(mine: Hosting, peer: PeerId) {
    const { config, detector, nowMs, store } = context
    // Record what the peer has stored before its acknowledgements are forgotten.
    if (config.quorum) context.holders(mine)
    mine.followers.cutOffUntilMs = nowMs() + (yield* detector.cutOffMs)
    mine.followers.remove(peer)
    mine.late.delete(peer)
    context.sleep?.gone(peer)
    context.port?.gone(peer)
    // During a stall the peer may have left to play on without this node. If it has not, the next tick shows the rest.
    if (yield* isSure(mine)) { for (const room of store.ids()) showWhatIsHeld(mine, room) }
  })

/** Returns null if a peer's snapshot may be adopted, and otherwise the effect that reports why not. */
const refusing = (context: HostContext) => (from: PeerId, snapshot: Room.RoomState): Effect.Effect<unknown> | null => {
  if (wear(snapshot) > wornMax) return context.links.reject(from, "invalid room state")
  return context.port?.isDeleted(snapshot) || context.sleep?.outranks(snapshot) ? Effect.void : null
}

/** Records that the sync is complete, and schedules the first tick. */
const complete = (context: HostContext, mine: Hosting): Effect.Effect<void> => {
  const { nowMs, periodMs, rooms } = context
  context.synced = mine.reign
  mine.cause = ColdStart.causeOf(mine.cause, rooms.restart, mine.sync.answers)
  const lastTickAt = rooms.lastTickAt()
  mine.nextTickAt = lastTickAt === null ? nowMs() : Math.max(nowMs(), lastTickAt + periodMs)
  return reportUnread(context, mine)
}

/** Runs `each` only if this node is the host. */
const whileHostingIn =
  (context: HostContext) => (each: (mine: Hosting) => Effect.Effect<unknown>): Effect.Effect<unknown> =>
    Effect.suspend(() => context.hosting === null ? Effect.void : each(context.hosting))

/** Handles the answers to the host's fetches. */
const receiving = (
  context: HostContext,
  continueRoom: (mine: Hosting, room: RoomId) => Effect.Effect<void>,
  close: ReturnType<typeof CatchingUp.make>["close"],
  late: ReturnType<typeof LateLogs.make>,
  unusable: ReturnType<typeof UnusableCopies.make>,
  step: (mine: Hosting, input: Sync.Input) => Effect.Effect<void>
) => {
  const { game, rooms, store } = context
  const refusal = refusing(context)

  const onBlocked = Effect.fnUntraced(
    function*(mine: Hosting, from: PeerId, heads: ReadonlyArray<Head>, reason: string) {
      for (const head of heads) {
        yield* unusable.skip(mine, from, head, reason)
        yield* late.came(mine, from, head)
      }
      yield* step(mine, { _tag: "ask" })
    }
  )

  const onSyncState = Effect.fnUntraced(function*(
    mine: Hosting,
    from: PeerId,
    message: MessageOf<"sync-state">
  ) {
    const snapshot = received(context.deploying, from, message.snapshot)
    // A running host only adopts rooms from the other side of a partition, or from a late journal.
    const wins = mine.running && late.wins(mine, from, snapshot)
    if (mine.running && !wins && store.get(snapshot.room) !== undefined) return
    const refused = refusal(from, snapshot)
    if (refused !== null) return yield* Effect.zipRight(refused, step(mine, { _tag: "unusable", from }))
    const loaded = mayRun(context.rules, snapshot) ? load(game, snapshot) : null
    if (loaded?._tag === "blocked") return yield* onBlocked(mine, from, [headOf(snapshot)], loaded.reason)
    if (rooms.blocking?.rooms.outranks(snapshot) && mine.running) return
    const { reign, room, seq } = snapshot
    const own = store.head(room)
    // Both sides of a partition can end the same room, so its successor may rank below this side's end.
    const isSuccessor = own?.ended === true && own.seed !== undefined && snapshot.predecessor?.seed === own.seed
    if (wins || isSuccessor || own === undefined || Room.compareHeads(snapshot, own) > 0) {
      rooms.adopt(snapshot, mine.reign)
      if (wins) context.room(room)?.inputs.clear()
      yield* Effect.logDebug(`adopted room ${room} up to ${seq} from ${from}`)
    } else if (mine.running && !snapshot.ended) {
      // A later room of this name has ended. The peer's clients would otherwise wait for a host forever.
      return yield* close(mine, from, headOf(snapshot))
    }
    if (mine.running) {
      mine.followers.holds(from, room, seq)
      return yield* store.get(room) === undefined ? Effect.void : continueRoom(mine, room)
    }
    yield* step(mine, { _tag: "taken", from, head: { room, reign, seq } })
  })

  return { onBlocked, onSyncState }
}

/** `giveWay` hands over if another node's rules should run. */
export const make = (
  context: HostContext,
  ordering: Ordering,
  running: Effect.Latch,
  isSure: IsSure,
  giveWay: (mine: Hosting) => Effect.Effect<unknown>
) => {
  const { open, order } = ordering
  const drop = dropping(context, ordering, isSure)
  const { detector, game, links, nowMs, rooms, store } = context
  const { activate, askAgain, close, counters, differs, missing, sendSnapshot } = CatchingUp.make(context, ordering)
  const { declined, held, kept, showEnds } = Acknowledgements.make(context, ordering, askAgain)
  const { continueRoom, enter, retry } = ChangingRules.make(context, ordering, sendSnapshot)
  const remind = Reminding.make(context, sendSnapshot)
  const maintain = (mine: Hosting) => Effect.all([remind(mine), retry(mine), giveWay(mine)], { discard: true })
  const late = LateLogs.make(context, activate)
  const unusable = UnusableCopies.make(context)
  const whileHosting = whileHostingIn(context)

  const step = (mine: Hosting, input: Sync.Input): Effect.Effect<void> =>
    Effect.flatMap(detector.health, (health) => {
      const { outputs, state } = Sync.step(mine.sync, input, {
        nowMs: nowMs(),
        health,
        restart: rooms.restart,
        mayBegin: () => ChangingRules.mayBegin(context),
        isUnusable: (peer, head) => unusable.isUnusable(mine, peer, head),
        head: (room) => store.head(room)
      })
      mine.sync = state
      context.invariants.check("sync", Sync.invariants, state)
      return Effect.forEach(outputs, (output) => carryOut(mine, output, health), { discard: true })
    })

  const carryOut = (mine: Hosting, output: Sync.Output, health: Sync.Context["health"]): Effect.Effect<unknown> => {
    switch (output._tag) {
      case "ask":
        mine.followers.expectLive(output.peers, health, nowMs())
        return links.broadcast(output.peers, "sync", { _tag: "sync-request", reign: mine.reign })
      case "fetch":
        return links.send(output.peer, "sync", { _tag: "sync-fetch", reign: mine.reign, room: output.room })
      case "conclude":
        rooms.conclude(output.end)
        return step(mine, { _tag: "taken", from: output.peer, head: output.end })
      case "follow":
        if (mine.followers.has(output.peer)) return Effect.void
        return Effect.flatMap(late.welcome(mine, output.peer, output.heads), () => showEnds(mine))
      case "yield":
        return giveWay(mine)
      case "begin":
        return begin(mine)
    }
  }

  const begin = Effect.fnUntraced(function*(mine: Hosting) {
    yield* complete(context, mine)
    for (const room of store.ids()) {
      if (isWornOut(store.get(room)!.state)) yield* order(mine, room, [{ _tag: "ended", why: "numbers" }])
    }
    for (const [peer, heads] of mine.sync.answers) yield* late.welcome(mine, peer, heads)
    if (store.get(mainRoom) === undefined) yield* open(mine, mainRoom, optionRulesOf(game)?.defaults)
    for (const room of store.ids()) yield* continueRoom(mine, room)
    mine.hasBegun = true
    yield* showEnds(mine)
    yield* running.open
  })

  const { onBlocked, onSyncState } = receiving(context, continueRoom, close, late, unusable, step)

  return {
    counters,
    step,
    continueRoom,
    enter,
    onKept: whileHosting(kept),

    onProgress: (from: PeerId, message: ProgressMessage) =>
      message._tag === "backend" ? context.port?.received(from, message) ?? Effect.void : message._tag === "sleep" ?
        context.sleep?.received(from, message) ?? Effect.void :
        whileHosting((mine) => {
          if (message._tag !== "holds" && !equals(mine.reign, message.reign)) return Effect.void
          switch (message._tag) {
            case "sync-answer":
              if (context.port?.admits(mine, from, message) === false) return Effect.void
              if (context.sleep?.admits(mine, from, message) === false) return Effect.void
              mine.followers.reads(from, message.codec === logsCodec(game.Input).hash && links.isReadable !== true)
              return Effect.zipRight(
                unusable.answered(mine, from, message),
                step(mine, { _tag: "answered", from, heads: message.heads, forgot: message.forgot })
              )
            case "blocked":
              return onBlocked(mine, from, message.heads, `its state on node ${from} is too large or not plain data`)
            case "declined":
              return declined(mine, from, message.room)
            case "sync-state":
              return Effect.flatMap(onSyncState(mine, from, message), () => late.came(mine, from, message.snapshot))
            case "held":
            case "holds":
              return held(mine, from, message)
            case "missing":
              return missing(mine, from, message)
            case "differs":
              return differs(mine, from, message)
          }
        }),

    peerGone: (peer: PeerId) =>
      whileHosting((mine) => Effect.andThen(drop(mine, peer), () => step(mine, { _tag: "gone", peer }))),

    peerThere: (peer: PeerId) => whileHosting((mine) => step(mine, { _tag: "there", peer })),

    /** Repeats the request to peers that have not answered, and checks whose rules should run. */
    askAgain: whileHosting((mine) =>
      Effect.flatMap(step(mine, { _tag: "ask" }), () => mine.running ? maintain(mine) : reportBlock(context, mine))
    )
  }
}
