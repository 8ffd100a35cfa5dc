/**
 * `GameServer`: while this node hosts, it brings all logs to the same end (sync), then numbers events and replicates them.
 * Its parts lie beside it: ordering, syncing, seating, handing over; here is when it hosts, and when not.
 */
import { Array as Arr, Duration, Effect, Layer, PubSub, Stream } from "effect"
import { held } from "../../core/replica/Weighing.ts"
import type { Seq } from "../../protocol/Ids.ts"
import type { SeatRefused } from "../../protocol/Input.ts"
import { equals, ref } from "../../protocol/Reign.ts"
import { Election, type Standing } from "../../services/Election.ts"
import { GameServer, refusalsMax, type Server } from "../../services/GameServer.ts"
import { Medium } from "../../services/Medium.ts"
import { MessageQueues } from "../../services/MessageQueues.ts"
import { Moderator } from "../../services/Moderator.ts"
import { errand, every, organ, repeatedly } from "../../services/Organs.ts"
import { Stalls } from "../../services/Stalls.ts"
import { inOrder } from "../queues/HandleEach.ts"
import * as Desk from "./Desk.ts"
import * as HandingOver from "./HandingOver.ts"
import { Hosting } from "./Hosting.ts"
import * as Ordering from "./Ordering.ts"
import * as Seating from "./Seating.ts"
import * as Succession from "./Succession.ts"
import * as Syncing from "./Syncing.ts"
import * as TickLoop from "./TickLoop.ts"

/** Messages that are seen to before anything else of the host's has its turn. */
const atATime = 64

/** What this node does about the reign that it has, claims or has lost. `stallEnd`: when it was stalled last. */
const follow = (desk: Desk.Desk, { step }: Syncing.Syncing, stallEnd: Effect.Effect<number>) => {
  const { buffers, config, nowMs, rooms, self } = desk
  return Effect.fnUntraced(function*(standing: Standing) {
    const reign = standing.role === "host" ? standing.reign : standing.claim
    if (reign === null) {
      // A host that only has to ask its peers keeps its place; it goes on from there, or is told of a newer reign.
      if (standing.role === "peer" || desk.hosting?.running === false) desk.hosting = null
      if (standing.role === "peer" && desk.offered === null) buffers.clear()
      return
    }
    if (desk.hosting === null || !equals(desk.hosting.reign, reign)) {
      const before = standing.reign?.host ?? self
      desk.hosting = new Hosting({
        self,
        reign,
        cause: standing.cause,
        needsQuorum: config.quorum,
        deposed: standing.role === "host" || before === self ? null : before,
        forgot: rooms.forgot(),
        knownStall: yield* stallEnd,
        sinceMs: nowMs()
      })
      yield* step(desk.hosting, { _tag: "ask" })
    } else if (desk.hosting.running) desk.hosting.nextTickAt = nowMs()
    const hosting = desk.hosting
    if (standing.role !== "host" || hosting.running) return
    desk.offered = null
    hosting.cause = standing.cause
    // Unless this reign goes on from one that was handed over, players may have numbered other inputs so since, elsewhere.
    // What nobody has acknowledged is sent again.
    if (standing.cause !== "handover") buffers.clear()
    // What was handed over is here whole, and what won a heal goes on: nobody's log goes before this node's. But a reign of
    // its own that this one goes on from, and that had not yet heard everybody, leaves that to do.
    const whole = standing.over.length > 0
      && standing.over.every((ended) => ended.host !== self || equals(ended, desk.synced))
    yield* step(hosting, { _tag: "accepted", whole })
  })
}

export const layer = Layer.scoped(
  GameServer,
  Effect.gen(function*() {
    const desk = yield* Desk.make
    const election = yield* Election
    const queues = yield* MessageQueues
    const stalls = yield* Stalls
    const medium = yield* Medium
    const { config, detector, links, rooms, self, store } = desk
    const refusals = yield* PubSub.sliding<SeatRefused>(refusalsMax)
    /** Open while there is something to tick. */
    const running = yield* Effect.makeLatch(false)
    const mutex = yield* Effect.makeSemaphore(1)
    const alone = mutex.withPermits(1)
    /** Some at a time: a tick waits for those at most. */
    const inTurn = <A>(all: ReadonlyArray<A>, one: (each: A) => Effect.Effect<unknown>) =>
      inOrder(Arr.chunksOf(all, atATime), (some) => alone(Effect.suspend(() => inOrder(some, one))))
    const always = (name: string, effect: Effect.Effect<unknown>) => organ(name, repeatedly(effect))

    const ordering = Ordering.make(desk, yield* Moderator)
    const syncing = Syncing.make(desk, ordering, running)
    const seating = Seating.make(desk, ordering, election, (refusal) => PubSub.publish(refusals, refusal))
    const onStanding = follow(desk, syncing, stalls.lastEnd)
    const handOverTo = HandingOver.handOverTo(desk, syncing, election, running)

    yield* detector.tellHeld(() =>
      election.now().role === "electing" ? 0 : held(store.ids().map((room) => store.get(room)!.state))
    )
    yield* election.holders((reign) =>
      desk.hosting !== null && equals(desk.hosting.reign, reign) ? desk.hosting.holders : new Set()
    )
    if (config.quorum) desk.journal.watch(syncing.onKept)
    yield* election.watch((standing) => alone(onStanding(standing)))
    yield* errand(
      "the wishes for another host",
      Stream.runForEach(election.wishes, (wish) => alone(handOverTo(wish.to)))
    )
    yield* errand(
      "the offers of a reign",
      Stream.runForEach(election.offers, (offer) =>
        Effect.gen(function*() {
          desk.offered = offer.reign
          yield* rooms.reached(offer.cuts)
          yield* election.takeOver(offer.reign)
        }).pipe(Effect.timeoutOption(Duration.millis(config.handoverMs))))
    )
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
    const askAgain = alone(syncing.askAgain)
    yield* organ(
      "the questions asked again",
      every(config.repeatMs, Effect.suspend(() => desk.hosting === null ? Effect.void : askAgain))
    )
    yield* always(
      "what takes progress",
      Effect.flatMap(
        queues.take("progress"),
        // That events are held orders nothing, and is said with every tick: it waits for nobody.
        (envelopes) =>
          (envelopes.every(({ message }) => message._tag === "holds") ? inOrder : inTurn)(
            envelopes,
            ({ from, message }) => syncing.onProgress(from, message)
          )
      )
    )
    yield* always(
      "what takes inputs",
      Effect.flatMap(
        queues.take("input"),
        (envelopes) => inTurn(envelopes, ({ from, message }) => seating.onInput(from, message))
      )
    )
    yield* organ(
      "the ticks",
      TickLoop.make(desk, { election, medium, running, stalls, tick: (mine) => alone(ordering.tick(mine)) })
    )

    return {
      submit: (say) =>
        Effect.suspend((): Effect.Effect<void> => {
          const { reign, role } = election.now()
          if (reign === null || role === "electing") return Effect.void
          const message = say(ref(reign))
          if (role !== "host") return Effect.asVoid(links.send(reign.host, "input", message))
          const isPlain = message._tag === "inputs" && desk.hosting?.running === true
          return isPlain
            ? Effect.succeed(seating.onInputs(self, message))
            : Effect.asVoid(alone(seating.onInput(self, message)))
        }),
      refusals: Stream.fromPubSub(refusals),
      followers: Effect.sync(() => desk.hosting?.followers.inStep(store) ?? []),
      lag: (room) =>
        Effect.sync(() => desk.hosting?.followers.lag(room, store.get(room)?.state.seq ?? 0 as Seq) ?? new Map()),
      retire: Effect.suspend(() =>
        medium.away() !== null ? Effect.void : Succession.retire({
          heirs: Effect.sync(() => HandingOver.heirs(desk)),
          handOver: (heir) => alone(handOverTo(heir)),
          election,
          detector,
          withinMs: config.handoverMs
        })
      ),
      counters: Effect.sync(() => ({ ...seating.counters, ...syncing.counters }))
    } satisfies Server
  })
)
