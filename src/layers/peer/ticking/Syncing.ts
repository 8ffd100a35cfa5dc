/** The driver of `core/sync`: sends its requests and applies the answers. */
import { Effect } from "effect"
import { backoffMs } from "../../../core/data/Backoff.ts"
import { logsCodec } from "../../../core/data/codec/Logs.ts"
import { describe, isSame, mayRun } from "../../../core/host/RulesId.ts"
import * as ColdStart from "../../../core/replication/ColdStart.ts"
import { displaces, justBegunSeq, mayBeAbandoned, overtakes } from "../../../core/replication/ColdStart.ts"
import * as Forks from "../../../core/replication/Forks.ts"
import { headOf } from "../../../core/replication/RoomStore.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import * as Room from "../../../core/room/Room.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import { isWornOut, wear, wornMax } from "../../../core/room/Wear.ts"
import * as Sync from "../../../core/sync/Sync.ts"
import { load } from "../../../games/Load.ts"
import type { Head } from "../../../protocol/Event.ts"
import { mainRoom, type PeerId, type RoomId } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/Reign.ts"
import type { ProgressMessage } from "../../../protocol/Replication.ts"
import * as Acknowledgements from "./Acknowledgements.ts"
import * as CatchingUp from "./CatchingUp.ts"
import type { SendSnapshot } from "./ChangingRules.ts"
import * as ChangingRules from "./ChangingRules.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting, IsSure } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"
import * as UnusableCopies from "./UnusableCopies.ts"

type Activate = (hosting: Hosting, peer: PeerId, heads: ReadonlyArray<Head>) => Effect.Effect<unknown>

/** The head of the host's own log. A running host stands for all of its log. */
const ownHeadOf = ({ rooms, store }: HostContext, hosting: Hosting, room: RoomId): Head | undefined => {
  const head = store.head(room)
  return head && Forks.withPlay(head, store.get(room)?.state, hosting.sync.stage === "over" || rooms.isConfirmed())
}

/** The head of a peer's snapshot. Only the peer's answer says whether its moves are confirmed. */
const peerHeadOf = (hosting: Hosting, peer: PeerId, snapshot: RoomState): Head => {
  const answered = hosting.sync.answers.get(peer)?.find(({ room }) => room === snapshot.room)
  return Forks.withPlay(headOf(snapshot), snapshot, answered?.play?.isConfirmed === true)
}

/** Whether a peer's log replaces the host's. Unless play decides, only a `restored` one can. */
const prevails = (context: HostContext, hosting: Hosting, stored: Head, restored: boolean): boolean => {
  const { game, rooms } = context
  const own = ownHeadOf(context, hosting, stored.room)
  const byPlay = Forks.compare(stored, own)
  if (byPlay !== 0 || !restored) return byPlay > 0
  if (mayBeAbandoned(stored, own, rooms.restart?.abandonedTicks)) return false
  return displaces(stored, own, justBegunSeq(game.tickRate))
    || (rooms.restart !== null && overtakes(stored, own, hosting.reign))
}

/** After a blackout, a peer whose journal is ahead of the host is asked for its rooms before it follows. */
const makeLateLogs = (context: HostContext, activate: Activate) => ({
  /** Replaces `activate`. */
  welcome: ((hosting, peer, heads) => {
    const further = context.config.quorum
      ? []
      : heads.filter((head) => prevails(context, hosting, head, head.restored === true))
    if (further.length === 0) return activate(hosting, peer, heads)
    hosting.late.set(peer, new Set(further.map(({ room }) => room)))
    return Effect.forEach(
      further,
      ({ room }) => context.links.send(peer, "sync", { _tag: "sync-fetch", reign: hosting.reign, room })
    )
  }) satisfies Activate,

  /** Whether the snapshot was requested and should replace this node's room. */
  wins: (hosting: Hosting, from: PeerId, snapshot: RoomState): boolean =>
    hosting.late.get(from)?.has(snapshot.room) === true &&
    prevails(context, hosting, peerHeadOf(hosting, from, snapshot), true),

  /** The snapshot was handled. After its last room, the peer becomes a follower. */
  came: (hosting: Hosting, from: PeerId, { room }: Pick<Head, "room">): Effect.Effect<unknown> => {
    const awaited = hosting.late.get(from)
    if (awaited?.delete(room) !== true || awaited.size > 0) return Effect.void
    hosting.late.delete(from)
    return activate(hosting, from, hosting.sync.answers.get(from) ?? [])
  }
})

const firstPauseMs = 1_000
/** An event costs less than a snapshot, and a move may be waiting. */
const firstIdlePauseMs = 200
/** A follower whose disk is full never acknowledges. */
const longestPauseMs = 30_000

interface Reminder {
  /** How much the follower had acknowledged. */
  readonly held: number
  readonly dueMs: number
  readonly firstMs: number
  readonly sent: number
}

/**
 * A follower drops its host's messages while it doubts that host, and notices the gap at a room's next event. A suspended
 * room has no next event, so the host sends it again until it is acknowledged. An idle room is given one.
 *
 * Returns a function to call regularly.
 */
const makeReminders = (context: HostContext, sendSnapshot: SendSnapshot): (hosting: Hosting) => Effect.Effect<void> => {
  const { idle } = context.sequencer
  let reminders = new Map<`${PeerId} ${RoomId}`, Reminder>()
  return (hosting) => {
    if (hosting.followers.size === 0) return Effect.void
    const earlier = reminders
    const nowMs = context.nowMs()
    const sends: Array<Effect.Effect<unknown>> = []
    reminders = new Map()
    for (const room of context.store.ids()) {
      const { state } = context.store.get(room)!
      const isStopped = state.suspended !== undefined || context.isOpaque(room)
      if (!isStopped && idle === null) continue
      for (const peer of hosting.followers.behind(room, state.seq)) {
        const known = earlier.get(`${peer} ${room}`)
        const held = hosting.followers.heldBy(peer, room)
        const firstMs = isStopped ? firstPauseMs : firstIdlePauseMs
        const last = known?.held === held ? known : { held, dueMs: nowMs + firstMs, firstMs, sent: 0 }
        const isDue = nowMs >= last.dueMs
        const pauseMs = backoffMs({ firstMs: last.firstMs, maxMs: longestPauseMs }, last.sent + 1)
        reminders.set(`${peer} ${room}`, isDue ? { ...last, dueMs: nowMs + pauseMs, sent: last.sent + 1 } : last)
        if (isDue && isStopped) sends.push(sendSnapshot(hosting, peer, room, "lag"))
        else if (isDue) idle?.nudge(state)
      }
    }
    return Effect.all(sends, { discard: true })
  }
}

const rulesWarning = ({ config, deploying, rules }: HostContext): string | null => {
  const { hasRules, inForce, waitsFor } = deploying.status()
  if (hasRules || inForce === null) return null
  if (deploying.awaited(inForce).length > 0) {
    return `The game is waiting up to a minute for ${waitsFor.join(", ")}, because the match may have continued there.`
  }
  return inForce.version <= rules.version ?
    null :
    `The rooms run ${describe(inForce)}, but this node has ${describe(rules)}. `
    + `Start a node with that version or a later one. To undo the update instead, ${
      config.quorum ? "start this version on all voters, or " : ""
    }restart this node with --undo-version ${inForce.version}.`
}

const logsWarning = (block: Sync.Blocked | null): string | null =>
  block && `The game is waiting for ${block.missing.join(", ")}, because too many other members have lost their logs. `
    + `To continue anyway, stop ${block.toStop} of the other nodes, run "hostless recover" here, `
    + "and start them again."

/** Warns once if lost logs or the rooms' rules have blocked the sync for a while. */
const reportBlock = (context: HostContext, hosting: Hosting): Effect.Effect<void> => {
  if (hosting.hasBegun || context.nowMs() - hosting.sinceMs < Sync.patienceMs) return Effect.void
  const warning = logsWarning(Sync.blocked(hosting.sync)) ?? (hosting.sync.isWaiting ? rulesWarning(context) : null)
  if (warning === null || warning === hosting.reportedBlock) return Effect.void
  hosting.reportedBlock = warning
  return Effect.logWarning(warning)
}

/** Warns if a host changes the rules without a node that it has waited for. */
const reportUnread = (
  { config, deploying: { deploy, situation }, rules }: HostContext,
  hosting: Hosting
): Effect.Effect<void> => {
  const inForce = config.quorum || !hosting.sync.isWaiting ? null : situation().inForce
  const missing = inForce === null || isSame(inForce, rules) ? [] : deploy.missing(inForce)
  const names = missing.filter(({ untilMs }) => untilMs > hosting.sinceMs).map(({ peerId }) => deploy.nameOf(peerId))
    .sort()
  return names.length === 0 ? Effect.void : Effect.logWarning(
    `The match continues without the log of ${names.join(", ")}. Any newer play in that log may be lost.`
  )
}

type MessageOf<T> = Extract<ProgressMessage, { readonly _tag: T }>

export type Syncing = ReturnType<typeof make>

/** Tells the followers' table how long this host must not play alone. A pair's only member always may. */
const noteCutOff = ({ detector, nowMs, pair }: HostContext, { followers }: Hosting): Effect.Effect<void> =>
  pair !== null
    ? Effect.void
    : Effect.map(
      detector.cutOffMs,
      (waitMs) => void (followers.cutOffUntilMs = waitMs > 0 ? nowMs() + waitMs : -Infinity)
    )

/** Stops waiting for a peer's acknowledgements. */
const dropping = (context: HostContext, { showWhatIsHeld }: Ordering, isSure: IsSure) =>
  Effect.fnUntraced(function*(hosting: Hosting, peer: PeerId) {
    const { config, store } = context
    // Record what the peer has stored before its acknowledgements are forgotten.
    if (config.quorum) context.holders(hosting)
    yield* noteCutOff(context, hosting)
    hosting.followers.remove(peer)
    hosting.late.delete(peer)
    context.sleep?.gone(peer)
    context.port?.gone(peer)
    // During a stall the peer may have left to play on without this node. If it has not, the next tick shows the rest.
    if (yield* isSure(hosting)) { for (const room of store.ids()) showWhatIsHeld(hosting, room) }
  })

/** Returns null if a peer's snapshot may be adopted, and otherwise the effect that reports why not. */
const refusing = (context: HostContext) => (from: PeerId, snapshot: Room.RoomState): Effect.Effect<unknown> | null => {
  if (wear(snapshot) > wornMax) return context.links.reject(from, "invalid room state")
  return context.port?.isDeleted(snapshot) || context.sleep?.outranks(snapshot) ? Effect.void : null
}

/** Records that the sync is complete, and schedules the first tick. */
const complete = (context: HostContext, hosting: Hosting): Effect.Effect<void> => {
  const { nowMs, periodMs, rooms } = context
  context.synced = hosting.reign
  hosting.cause = ColdStart.causeOf(hosting.cause, rooms.restart, hosting.sync.answers)
  const lastTickAt = rooms.lastTickAt()
  hosting.nextTickAt = lastTickAt === null ? nowMs() : Math.max(nowMs(), lastTickAt + periodMs)
  return reportUnread(context, hosting)
}

/** Runs `each` only if this node is the host. */
const whileHostingIn =
  (context: HostContext) => (each: (hosting: Hosting) => Effect.Effect<unknown>): Effect.Effect<unknown> =>
    Effect.suspend(() => context.hosting === null ? Effect.void : each(context.hosting))

/** Handles the answers to the host's fetches. */
const receiving = (
  context: HostContext,
  continueRoom: (hosting: Hosting, room: RoomId) => Effect.Effect<void>,
  close: ReturnType<typeof CatchingUp.make>["close"],
  late: ReturnType<typeof makeLateLogs>,
  unusable: ReturnType<typeof UnusableCopies.make>,
  step: (hosting: Hosting, input: Sync.Input) => Effect.Effect<void>
) => {
  const { game, rooms, store } = context
  const refusal = refusing(context)

  const onBlocked = Effect.fnUntraced(
    function*(hosting: Hosting, from: PeerId, heads: ReadonlyArray<Head>, reason: string) {
      for (const head of heads) {
        yield* unusable.skip(hosting, from, head, reason)
        yield* late.came(hosting, from, head)
      }
      yield* step(hosting, { _tag: "ask" })
    }
  )

  const onSyncState = Effect.fnUntraced(function*(
    hosting: Hosting,
    from: PeerId,
    message: MessageOf<"sync-state">
  ) {
    const { snapshot } = message
    // A running host only adopts rooms from the other side of a partition, or from a late journal.
    const wins = hosting.running && late.wins(hosting, from, snapshot)
    if (hosting.running && !wins && store.get(snapshot.room) !== undefined) return
    const refused = refusal(from, snapshot)
    if (refused !== null) return yield* Effect.zipRight(refused, step(hosting, { _tag: "unusable", from }))
    const loaded = mayRun(context.rules, snapshot) ? load(game, snapshot) : null
    if (loaded?._tag === "blocked") return yield* onBlocked(hosting, from, [headOf(snapshot)], loaded.reason)
    if (rooms.blocking.rooms.outranks(snapshot) && hosting.running) return
    const { reign, room, seq } = snapshot
    const own = store.head(room)
    // Both sides of a partition can end the same room, so its successor may rank below this side's end.
    const isSuccessor = own?.ended === true && own.seed !== undefined && snapshot.predecessor?.seed === own.seed
    const byPlay = Forks.compare(peerHeadOf(hosting, from, snapshot), ownHeadOf(context, hosting, room))
    if (wins || isSuccessor || own === undefined || (byPlay || Room.compareHeads(snapshot, own)) > 0) {
      rooms.adopt(snapshot, hosting.reign)
      if (wins) context.room(room)?.inputs.clear()
      yield* Effect.logDebug(`adopted room ${room} up to ${seq} from ${from}`)
    } else if (hosting.running && !snapshot.ended) {
      // A later room of this name has ended. The peer's clients would otherwise wait for a host forever.
      return yield* close(hosting, from, headOf(snapshot))
    }
    if (hosting.running) {
      hosting.followers.holds(from, room, seq)
      return yield* store.get(room) === undefined ? Effect.void : continueRoom(hosting, room)
    }
    yield* step(hosting, { _tag: "taken", from, head: { room, reign, seq } })
  })

  return { onBlocked, onSyncState }
}

/** `giveWay` hands over if another node's rules should run. */
export const make = (
  context: HostContext,
  ordering: Ordering,
  running: Effect.Latch,
  isSure: IsSure,
  giveWay: (hosting: Hosting) => Effect.Effect<unknown>
) => {
  const { open, order } = ordering
  const drop = dropping(context, ordering, isSure)
  const { detector, game, links, nowMs, rooms, store } = context
  const { activate, askAgain, close, counters, differs, missing, sendSnapshot } = CatchingUp.make(context, ordering)
  const { declined, held, kept, showAll, showEnds } = Acknowledgements.make(context, ordering, askAgain)
  const { continueRoom, enter, retry } = ChangingRules.make(context, ordering, sendSnapshot)
  const remind = makeReminders(context, sendSnapshot)
  const maintain = (hosting: Hosting) =>
    Effect.all([noteCutOff(context, hosting), remind(hosting), retry(hosting), giveWay(hosting)], { discard: true })
  const late = makeLateLogs(context, activate)
  const unusable = UnusableCopies.make(context)
  const whileHosting = whileHostingIn(context)

  const step = (hosting: Hosting, input: Sync.Input): Effect.Effect<void> =>
    Effect.flatMap(detector.health, (health) => {
      const { outputs, state } = Sync.step(hosting.sync, input, {
        nowMs: nowMs(),
        health,
        restart: rooms.restart,
        formerPartner: context.pair?.formerPartner(),
        awaitsPair: context.pair?.isUndecided(),
        mayBegin: (read) => context.pair?.mayBegin(hosting, read) !== false && ChangingRules.mayBegin(context),
        isUnusable: (peer, head) => unusable.isUnusable(hosting, peer, head),
        head: (room) => ownHeadOf(context, hosting, room)
      })
      hosting.sync = state
      context.invariants.check("sync", Sync.invariants, state)
      return Effect.forEach(outputs, (output) => carryOut(hosting, output, health), { discard: true })
    })

  const carryOut = (hosting: Hosting, output: Sync.Output, health: Sync.Context["health"]): Effect.Effect<unknown> => {
    switch (output._tag) {
      case "ask":
        hosting.followers.expectLive(output.peers, health, nowMs())
        return links.broadcast(output.peers, "sync", { _tag: "sync-request", reign: hosting.reign })
      case "fetch":
        return links.send(output.peer, "sync", { _tag: "sync-fetch", reign: hosting.reign, room: output.room })
      case "conclude":
        rooms.conclude(output.end)
        return step(hosting, { _tag: "taken", from: output.peer, head: output.end })
      case "follow":
        if (hosting.followers.has(output.peer)) return Effect.void
        return Effect.flatMap(late.welcome(hosting, output.peer, output.heads), () => showEnds(hosting))
      case "yield":
        return giveWay(hosting)
      case "begin":
        return begin(hosting)
    }
  }

  const begin = Effect.fnUntraced(function*(hosting: Hosting) {
    yield* complete(context, hosting)
    for (const room of store.ids()) {
      if (isWornOut(store.get(room)!.state)) yield* order(hosting, room, [{ _tag: "ended", why: "numbers" }])
    }
    for (const [peer, heads] of hosting.sync.answers) yield* late.welcome(hosting, peer, heads)
    if (store.get(mainRoom) === undefined) yield* open(hosting, mainRoom, optionRulesOf(game)?.defaults)
    for (const room of store.ids()) yield* continueRoom(hosting, room)
    hosting.hasBegun = true
    context.pair?.look()
    yield* showEnds(hosting)
    yield* running.open
  })

  const { onBlocked, onSyncState } = receiving(context, continueRoom, close, late, unusable, step)

  return {
    counters,
    step,
    continueRoom,
    enter,
    showAll,
    onKept: whileHosting(kept),

    onProgress: (from: PeerId, message: ProgressMessage) =>
      message._tag === "backend" ? context.port?.received(from, message) ?? Effect.void : message._tag === "sleep" ?
        context.sleep?.received(from, message) ?? Effect.void :
        whileHosting((hosting) => {
          if (message._tag !== "holds" && !equals(hosting.reign, message.reign)) return Effect.void
          switch (message._tag) {
            case "sync-answer":
              if (context.port?.admits(hosting, from, message) === false) return Effect.void
              if (context.sleep?.admits(hosting, from, message) === false) return Effect.void
              hosting.followers.reads(from, message.codec === logsCodec(game.Input).hash && !links.isReadable)
              return Effect.zipRight(
                unusable.answered(hosting, from, message),
                step(hosting, { _tag: "answered", from, heads: message.heads, forgot: message.forgot })
              )
            case "blocked":
              return onBlocked(hosting, from, message.heads, `its state on node ${from} is too large or not plain data`)
            case "declined":
              return declined(hosting, from, message.room)
            case "sync-state":
              return Effect.flatMap(
                onSyncState(hosting, from, message),
                () => late.came(hosting, from, message.snapshot)
              )
            case "held":
            case "holds":
              return held(hosting, from, message)
            case "missing":
              return missing(hosting, from, message)
            case "differs":
              return differs(hosting, from, message)
          }
        }),

    peerGone: (peer: PeerId) =>
      whileHosting((hosting) => Effect.andThen(drop(hosting, peer), () => step(hosting, { _tag: "gone", peer }))),

    peerThere: (peer: PeerId) => whileHosting((hosting) => step(hosting, { _tag: "there", peer })),

    /** Repeats the request to peers that have not answered, and checks whose rules should run. */
    askAgain: whileHosting((hosting) =>
      Effect.flatMap(
        step(hosting, { _tag: "ask" }),
        () => hosting.running ? maintain(hosting) : reportBlock(context, hosting)
      )
    )
  }
}
