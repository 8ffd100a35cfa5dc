/**
 * `GameServer` for ticking games. While this node hosts, it brings all logs to the same end (sync), then numbers and
 * replicates events. Ordering, syncing, seating and handover are in the neighbouring modules; this one starts and stops
 * hosting.
 */
import { Array as Arr, Effect, Layer, PubSub, Stream } from "effect"
import { held } from "../../../core/replication/replica/Weighing.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import type { SeatRefused } from "../../../protocol/Input.ts"
import { equals, ref } from "../../../protocol/Reign.ts"
import { Moderator } from "../../../services/clients/Moderator.ts"
import { Election, type Standing } from "../../../services/Election.ts"
import { GameServer, refusalsMax, type Server } from "../../../services/GameServer.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { Medium } from "../../../services/network/Medium.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { background, repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import { Pairing } from "../../../services/tab/Pairing.ts"
import { DevHooks } from "../../hosting/DevHooks.ts"
import * as StorageWait from "../../hosting/faults/StorageWait.ts"
import { inOrder } from "../../network/queues/HandleEach.ts"
import { BackendHooks, noBackend } from "./BackendHooks.ts"
import { Doze } from "./Doze.ts"
import * as HandingOver from "./HandingOver.ts"
import * as HostContext from "./HostContext.ts"
import { Hosting, type IsSure } from "./Hosting.ts"
import { HostLock } from "./HostLock.ts"
import * as InspectedHost from "./InspectedHost.ts"
import { Ordering } from "./Ordering.ts"
import * as PairDriver from "./PairDriver.ts"
import * as Seating from "./Seating.ts"
import { noSleep, SleepHooks } from "./SleepHooks.ts"
import * as Succession from "./Succession.ts"
import * as Syncing from "./Syncing.ts"
import * as TickLoop from "./TickLoop.ts"

/** How many messages are handled before the host's other work gets a turn. */
const atATime = 64

/** Reacts to this node gaining, claiming or losing a reign. `stallEnd` is when its last stall ended. */
const follow = (context: HostContext.HostContext, { step }: Syncing.Syncing, stallEnd: Effect.Effect<number>) => {
  const { config, nowMs, rooms, self, store } = context
  let lastHost = self
  return Effect.fnUntraced(function*(standing: Standing) {
    // A node without live peers becomes the host in one step, so only its previous standing names the silent host.
    const isAlone = standing.role === "host" && standing.cause === "silence"
    const before = isAlone ? lastHost : standing.reign?.host ?? self
    lastHost = standing.reign?.host ?? self
    const reign = standing.role === "host" ? standing.reign : standing.claim
    if (reign === null) {
      // A host that is only checking with its peers keeps its state. It either resumes or learns of a newer reign.
      if (standing.role === "peer" || context.hosting?.running === false) context.hosting = null
      if (standing.role === "peer" && context.offered === null) context.dropInputs()
      return
    }
    if (context.hosting === null || !equals(context.hosting.reign, reign)) {
      context.hosting = new Hosting({
        self,
        reign,
        cause: standing.cause,
        needsQuorum: config.quorum,
        isStoring: context.isStoring,
        deposed: before === self ? null : before,
        forgot: rooms.forgot(),
        own: store.heads(),
        knownStall: yield* stallEnd,
        sinceMs: nowMs()
      })
      yield* step(context.hosting, { _tag: "ask" })
    } else if (context.hosting.running) context.hosting.nextTickAt = nowMs()
    const hosting = context.hosting
    if (standing.role !== "host" || hosting.running) return
    context.offered = null
    hosting.cause = standing.cause
    // Except after a handover, players may have reused these input numbers elsewhere. Clients resend unacknowledged
    // inputs.
    if (standing.cause !== "handover") context.dropInputs()
    // After a handover or a won heal, no other log can be ahead of this node's. The exception is a reign that continues
    // one of this node's own whose sync had not completed, or that a node with other rules has passed on.
    const isPassedOn = standing.cause === "handover" &&
      standing.over.some(({ host }) => context.deploying.deploy.hasOtherRules(host))
    const whole = standing.over.length > 0 && !isPassedOn
      && standing.over.every((ended) => ended.host !== self || equals(ended, context.synced))
    yield* step(hosting, { _tag: "accepted", whole, isHeal: standing.cause === "heal" })
  })
}

/** Handles the messages of followers and players. `alone` holds the host's lock. */
const handleMessages = Effect.fnUntraced(function*(
  syncing: Syncing.Syncing,
  seating: ReturnType<typeof Seating.make>,
  alone: <A>(effect: Effect.Effect<A>) => Effect.Effect<A>
) {
  const queues = yield* MessageQueues
  const always = (name: string, effect: Effect.Effect<unknown>) => supervised(name, repeatedly(effect))
  /** Works in batches, so that a tick waits for one batch at most. */
  const inTurn = <A>(all: ReadonlyArray<A>, one: (each: A) => Effect.Effect<unknown>) =>
    inOrder(Arr.chunksOf(all, atATime), (some) => alone(Effect.suspend(() => inOrder(some, one))))
  yield* always(
    "progress handler",
    Effect.flatMap(
      queues.take("progress"),
      // Acknowledgements order no events and arrive on every tick, so they skip the lock.
      (envelopes) =>
        (envelopes.every(({ message }) => message._tag === "holds") ? inOrder : inTurn)(
          envelopes,
          ({ from, message }) => syncing.onProgress(from, message)
        )
    )
  )
  yield* always(
    "input handler",
    Effect.flatMap(
      queues.take("input"),
      (envelopes) => inTurn(envelopes, ({ from, message }) => seating.onInput(from, message))
    )
  )
})

/** The layer of a whole engine, which supplies the hooks. */
export const hooked = Layer.scoped(
  GameServer,
  Effect.gen(function*() {
    const context = yield* HostContext.make
    context.storageWait = yield* StorageWait.make
    const election = yield* Election
    const [stalls, medium] = yield* Effect.all([Stalls, Medium])
    const { config, detector, links, self, store } = context
    const refusals = yield* PubSub.sliding<SeatRefused>(refusalsMax)
    /** Open while there may be rooms to tick. */
    const running = yield* Effect.makeLatch(false)
    const doze = new Doze(context)
    const lock = new HostLock(doze.end)
    const alone = lock.run

    const ordering = new Ordering(context, yield* Moderator)
    const isSure: IsSure = (hosting) => Effect.map(stalls.lastEnd, (atMs) => hosting.isSure(election, atMs))
    const giveWay = HandingOver.givingWay(context, election, (to): Effect.Effect<boolean> => handOverTo(to))
    const syncing = Syncing.make(context, ordering, running, isSure, giveWay)
    const seating = Seating.make(context, ordering, election, isSure, refusals)
    const sleep = yield* SleepHooks
    const backend = yield* BackendHooks
    const host = {
      context,
      ordering,
      syncing,
      alone,
      isSure
    }
    context.sleep = sleep && (yield* sleep(host))
    context.port = backend && (yield* backend.start(host))
    yield* (yield* DevHooks)?.startEngine(InspectedHost.engineOf(host)) ?? Effect.void
    const pairing = yield* Pairing
    const resume = alone(syncing.askAgain)
    context.pair = pairing &&
      (yield* PairDriver.start(context, pairing, { election, resume, showAll: syncing.showAll }))
    const onStanding = follow(context, syncing, stalls.lastEnd)
    const handOverTo = HandingOver.handOverTo(context, syncing, election, running)

    // A host sends no events before its sync is complete, so its followers must not expect any.
    yield* detector.tellHeld(() => {
      const { role } = election.now()
      const isIdle = role === "electing" || (role === "host" && context.hosting?.hasBegun === false)
      const shared = store.ids().filter((room) => context.hosting?.followers.isLacked(room) !== true)
      return isIdle ? 0 : held(shared.map((room) => store.get(room)!.state))
    })
    yield* election.holders((reign) =>
      context.hosting !== null && equals(context.hosting.reign, reign) ? context.holders(context.hosting) : new Set()
    )
    if (config.quorum) context.journal.watch(syncing.onKept)
    yield* election.watch((standing) => alone(onStanding(standing)))
    yield* background(
      "handover requests",
      Stream.runForEach(election.handOverRequests, ({ to }) => alone(handOverTo(to)))
    )
    yield* HandingOver.acceptOffers(context, election)
    yield* detector.watch((change) => {
      switch (change._tag) {
        case "up":
          return alone(syncing.peerThere(change.peer.peerId))
        case "recovered":
          return alone(syncing.peerThere(change.peerId))
        case "down":
        case "suspected":
          return alone(syncing.peerGone(change.peerId))
        case "reported":
        case "stalled":
        case "leaving":
          return Effect.void
      }
    })
    const rest = Effect.suspend(() => (context.hosting?.running ? detector.restWhileAlone() : null) ?? Effect.void)
    const askAgain = Effect.zipRight(resume, rest)
    yield* supervised(
      "sync retries",
      paced(config.repeatMs, idleMs, Effect.suspend(() => context.hosting === null ? Effect.void : askAgain))
    )
    yield* handleMessages(syncing, seating, alone)
    yield* supervised(
      "tick loop",
      TickLoop.make(context, { doze, election, medium, lock, ordering, running, stalls, takeHeld: seating.takeHeld })
    )

    const submit: Server["submit"] = (say) =>
      Effect.suspend((): Effect.Effect<void> => {
        doze.stir()
        const { reign, role } = election.now()
        if (reign === null || (role === "electing" && context.hosting?.running !== true)) return Effect.void
        const message = say(ref(reign))
        if (role === "electing") return Effect.sync(() => seating.hold(self, message))
        if (role !== "host") return Effect.asVoid(links.send(reign.host, "input", message))
        return seating.takeOwn(message) ? Effect.void : Effect.asVoid(alone(seating.onInput(self, message)))
      })

    return {
      submit,
      submitNow: (say) => {
        doze.stir()
        const { reign, role } = election.now()
        return reign !== null && role === "host" && seating.takeOwn(say(ref(reign)))
      },
      refusals: Stream.fromPubSub(refusals),
      followers: Effect.sync(() => HandingOver.eligibleSuccessors(context)),
      lag: (room) =>
        Effect.sync(() => context.hosting?.followers.lag(room, store.get(room)?.state.seq ?? 0 as Seq) ?? new Map()),
      retire: Effect.suspend(() =>
        medium.away() !== null ? Effect.void : Succession.retire({
          heirs: Effect.sync(() => HandingOver.heirs(context)),
          handOver: (heir) => alone(handOverTo(heir)),
          election,
          detector,
          withinMs: config.handoverMs
        })
      ),
      handOver: (to) => alone(handOverTo(to)),
      counters: Effect.sync(() => ({ ...seating.counters, ...syncing.counters }))
    } satisfies Server
  })
)

/** Its rooms never sleep, and it answers no backend. */
export const layer = Layer.provide(hooked, [noSleep, noBackend])
