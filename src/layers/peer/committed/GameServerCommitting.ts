/**
 * `GameServer` for committed games. Each node proposes its own clients' requests to the Raft log, and a request has no
 * effect until it is committed. The leader also does the rooms' housekeeping.
 */
import { Clock, Duration, Effect, Either, Layer, PubSub, Stream } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { InputMessage, SeatRefused } from "../../../protocol/Input.ts"
import { equals, ref, type ReignRef } from "../../../protocol/Reign.ts"
import { Capacity } from "../../../services/clients/Capacity.ts"
import { Moderator } from "../../../services/clients/Moderator.ts"
import { RaftGroup } from "../../../services/consensus/RaftGroup.ts"
import { Election } from "../../../services/Election.ts"
import { GameServer, refusalsMax } from "../../../services/GameServer.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Activity, idleMs, paced } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { background, repeatedly, runner, supervised } from "../../../services/node/Supervisor.ts"
import { DevHooks } from "../../hosting/DevHooks.ts"
import { Supervision } from "../../hosting/faults/Supervision.ts"
import { freshSeeds } from "../../hosting/Seeds.ts"
import { report } from "../ticking/ChangeReport.ts"
import * as Succession from "../ticking/Succession.ts"
import { ClientRequests } from "./ClientRequests.ts"
import { decodeOutcomes } from "./Commands.ts"
import { Deploys } from "./Deploys.ts"
import { Housekeeping, type Opening } from "./Housekeeping.ts"
import * as InspectedLeader from "./InspectedLeader.ts"
import { ProposalQueue } from "./ProposalQueue.ts"
import { Rooms } from "./Rooms.ts"
import { Vetting } from "./Vetting.ts"

/** A follower may lag by this many entries and still be chosen as successor. */
const inStepEntries = 64
const fragmentsInFlight = { concurrency: 16 }

const inStep = (lag: ReadonlyMap<PeerId, number>): ReadonlyArray<PeerId> =>
  [...lag].filter(([, entries]) => entries <= inStepEntries).map(([peer]) => peer).sort()

/** Returns an effect that gives the settings of a new room, with fresh seeds each time. */
const openings = Effect.map(
  Effect.all([CurrentGame, Moderator]),
  ([game, moderator]) =>
    Effect.zipWith(freshSeeds(game), Clock.currentTimeMillis, (seeds, nowMs): Opening => ({
      ...seeds,
      ...(moderator !== null && { moderator }),
      dateMs: Math.max(0, Math.round(nowMs))
    }))
)

/** Proposes the queue's requests, one command at a time. Returns the latch to open after adding to the queue. */
const startProposer = Effect.fnUntraced(function*(queue: ProposalQueue) {
  const config = yield* ClusterConfig
  const group = yield* RaftGroup
  const work = yield* Effect.makeLatch(false)
  const propose = Effect.gen(function*() {
    const place = group.now()
    // Nothing can be proposed until this node has joined a group.
    if (place === null) return yield* Effect.sleep(Duration.millis(config.repeatMs))
    const gathered = queue.gather()
    if (gathered === null) return
    const { entries } = gathered
    const { log } = place
    const last = log.propose(entries.at(-1)!)
    const result = yield* Effect.either(
      entries.length === 1
        ? last
        : Effect.zipRight(Effect.forEach(entries.slice(0, -1), log.propose, fragmentsInFlight), last)
    )
    if (Either.isLeft(result)) yield* Effect.logDebug(`proposal failed: ${result.left.detail}`)
    queue.settle(gathered, Either.isRight(result) ? decodeOutcomes(result.right) : null)
    // A command without requests would otherwise be repeated without a pause.
    if (Either.isRight(result) || gathered.waiting.length > 0) yield* work.open
  })

  yield* supervised(
    "Raft proposer",
    Effect.forever(Effect.gen(function*() {
      yield* work.await
      // Yield first, so that concurrent requests are batched into one command.
      yield* Effect.yieldNow()
      yield* work.close
      yield* propose
    }))
  )
  return work
})

/** While this node leads, queues the commands that `housekeeping` finds due. */
const startHousekeeping = Effect.fnUntraced(
  function*(
    housekeeping: Housekeeping,
    vetting: Vetting,
    heirs: Effect.Effect<ReadonlyArray<PeerId>>,
    queue: ProposalQueue,
    work: Effect.Latch,
    nowMs: () => number
  ) {
    const config = yield* ClusterConfig
    const election = yield* Election
    const detector = yield* FailureDetector
    const rooms = yield* Rooms
    const { peerId: self } = yield* NodeIdentity
    const deploys = yield* Deploys
    const opening = yield* openings
    /** Open when something has changed that may need housekeeping. */
    const changed = yield* Effect.makeLatch(false)
    const queueDue = Effect.gen(function*() {
      const { cause, reign, role } = election.now()
      if (role !== "host" || reign === null) return housekeeping.reset()
      const health = yield* detector.health
      const mayHost = yield* deploys.lead(health, heirs)
      if (vetting.isNeeded) yield* work.open
      if (!mayHost) return housekeeping.reset()
      const wanted = housekeeping.due({
        self,
        reign: ref(reign),
        cause,
        committed: rooms.reign(),
        rooms: rooms.present(),
        health,
        nowMs: nowMs(),
        opening: yield* opening,
        hasOtherRules: deploys.hasOtherRules
      })
      for (const request of wanted) queue.add(request)
      if (wanted.length > 0) yield* work.open
    })
    yield* supervised("leader housekeeping", repeatedly(Effect.all([changed.await, changed.close, queueDue])))
    yield* supervised(
      "housekeeping timer",
      paced(
        config.repeatMs,
        idleMs,
        Effect.sync(() => {
          const { reign, role } = election.now()
          if (role === "host") changed.unsafeOpen()
          if (reign === null || !equals(reign, rooms.reign())) return
          for (const request of vetting.due()) if (queue.add(request)) work.unsafeOpen()
        })
      )
    )
    yield* election.watch(() => changed.open)
    yield* detector.watch((change) => change._tag === "reported" ? Effect.void : changed.open)
  }
)

const makeVetting = Effect.fnUntraced(function*(nowMs: () => number) {
  const [game, rooms, { peerId: self }] = yield* Effect.all([CurrentGame, Rooms, NodeIdentity])
  const { ruleRunner } = yield* Supervision
  const election = yield* Election
  const run = yield* runner("rule changes")
  const isLeader = (): boolean => election.now().role === "host"
  return new Vetting(
    { self, isLeader, changed: (change) => run(report(change, rooms.rules, null)) },
    game,
    rooms,
    ruleRunner,
    nowMs
  )
})

export const layer = Layer.scoped(
  GameServer,
  Effect.gen(function*() {
    const config = yield* ClusterConfig
    const game = yield* CurrentGame
    const { acceptedBefore, peerId: self } = yield* NodeIdentity
    const election = yield* Election
    const detector = yield* FailureDetector
    const group = yield* RaftGroup
    const rooms = yield* Rooms
    const clock = yield* Clock.clockWith(Effect.succeed)
    const nowMs = () => Monotonic.nowMs(clock)

    const vetting = yield* makeVetting(nowMs)
    const deploys = yield* Deploys
    const queue = new ProposalQueue(self, config.inputsPerTick, vetting)
    const housekeeping = new Housekeeping(game, config, acceptedBefore === null ? null : nowMs())
    const refusals = yield* PubSub.sliding<SeatRefused>(refusalsMax)
    const { rooms: roomsMax } = yield* Capacity
    const requests = new ClientRequests(
      self,
      rooms,
      queue,
      game,
      vetting.ruleRunner,
      roomsMax,
      housekeeping.pageLoads,
      (refusal) => void refusals.unsafeOffer(refusal)
    )

    const work = yield* startProposer(queue)
    rooms.watch({
      begun: () => queue.forgetLog(),
      ruled: () => {
        if (rooms.log()!.all.rooms.size === 0) return
        queue.forgetLog()
        housekeeping.rulesChanged(nowMs())
      },
      reigned: () => work.unsafeOpen(),
      commandApplied: () => vetting.isNeeded && work.unsafeOpen(),
      answered: (request, outcome) => queue.answer(request, outcome),
      restored: () => work.unsafeOpen(),
      applied: (state) => housekeeping.pageLoads.forgetReturned(state),
      loading: (room, seat) => {
        const state = rooms.present().get(room)
        if (state !== undefined) housekeeping.pageLoads.note(state, seat)
      },
      wanted: (room) => housekeeping.keepOpen(room)
    })

    const opening = yield* openings
    const activity = yield* Activity
    const nobody: ReignRef = { epoch: 0 as ReignRef["epoch"], host: self }
    const submit = (say: (reign: ReignRef) => InputMessage) =>
      Effect.flatMap(opening, (opening) => {
        activity?.stir()
        const { reign } = election.now()
        requests.take(say(reign === null ? nobody : ref(reign)), opening)
        return work.open
      })

    yield* background("handover offers", Stream.runForEach(election.offers, ({ reign }) => election.takeOver(reign)))

    /** Lag only matters for speed here: Raft never elects a node that lacks a committed entry. */
    const lag = Effect.suspend((): Effect.Effect<ReadonlyMap<PeerId, number>> =>
      group.now()?.log.lag ?? Effect.succeed(new Map())
    )
    const followers = Effect.map(lag, inStep)

    const dev = yield* DevHooks
    if (dev !== null) {
      rooms.watch({ logged: dev.logged })
      yield* dev.startEngine(InspectedLeader.engineOf({
        context: { game, self, nowMs, wallMs: () => clock.unsafeCurrentTimeMillis() },
        present: rooms.present,
        isHost: () => election.now().role === "host",
        orders: vetting.orders = new Map(),
        wake: work.open,
        followers,
        submit
      }))
    }

    const heirs = Effect.map(
      followers,
      (peers) => peers.filter((peer) => group.now()?.voters.includes(peer) && detector.storers().get(peer) !== false)
    )
    yield* startHousekeeping(housekeeping, vetting, heirs, queue, work, nowMs)
    /** A node with other rules would only hand the role on, unless no other is left. */
    const alike = (peers: ReadonlyArray<PeerId>): ReadonlyArray<PeerId> =>
      peers.filter((one) => !deploys.hasOtherRules(one))
    return {
      submit,
      submitNow: () => false,
      refusals: Stream.fromPubSub(refusals),
      followers,
      lag: () => lag, // All rooms share one log.
      retire: Succession.retire({
        heirs: Effect.map(heirs, (peers) => alike(peers).length > 0 ? alike(peers) : peers),
        handOver: (to) => election.handOver(to, []),
        election,
        detector,
        withinMs: config.handoverMs
      }),
      handOver: (to) =>
        Effect.flatMap(heirs, (peers) => alike(peers).includes(to) ? election.handOver(to, []) : Effect.succeed(false)),
      counters: Effect.sync(() => ({ ...requests.counters, eventsResent: 0, snapshotsSent: 0 }))
    }
  })
)
