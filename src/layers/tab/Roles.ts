/** Gives this tab the role that `core/tab/roles` decides on. */
import { Context, Effect, Layer } from "effect"
import { Alarm, type Clock } from "../../browser/webrtc/Clock.ts"
import type { RelayStatus } from "../../browser/webrtc/Driver.ts"
import { backoffMs } from "../../core/data/Backoff.ts"
import { describe, isSame } from "../../core/host/RulesId.ts"
import { problemOfReplicas, usualReplicas } from "../../core/tab/ReplicaCount.ts"
import { awaitsSuccessor, orderFor, type PartyView, staysLight } from "../../core/tab/roles/OwnRole.ts"
import { SelfPromotion, type Situation } from "../../core/tab/roles/SelfPromotion.ts"
import { givenUpWithinMs } from "../../core/tab/TunnelLiveness.ts"
import { Meeting } from "../../services/network/Meeting.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { runner } from "../../services/node/Supervisor.ts"
import { WiderParty } from "../../services/tab/WiderParty.ts"
import { inline } from "../network/queues/Subscribers.ts"
import * as DriverClock from "../network/webrtc/DriverClock.ts"
import { Directory, linkedCards } from "./Directory.ts"
import { HeardReplicas } from "./HeardReplicas.ts"
import { put } from "./Store.ts"
import { TabGame } from "./TabGame.ts"
import { type TabLinkChange, TabLinks } from "./TabLinks.ts"
import { type Phase, TabRole } from "./TabRole.ts"
import { TabSetup } from "./TabSetup.ts"
import { Tunnels } from "./Tunnels.ts"

const roleKey = "role"
/** After this long, a tab that is still loading the engine gives way to others. */
const loadMs = 15_000
/** The pause after a failed load. It doubles each time while the tab can play without the engine. */
const retries = { firstMs: 5_000, maxMs: 320_000 }
/** A tab that cannot play without the engine stops after this many failures. */
const triesMax = 3

/** Carries out a tab's changes of role, shows them on its card and in its status, and stores the role for its return. */
const makeRoleChanges = Effect.fnUntraced(function*(clock: Clock) {
  const [directory, role, { isFounder, learn, store }] = yield* Effect.all([Directory, TabRole, TabSetup])
  const { vacate } = yield* Tunnels
  const run = yield* runner("starting the engine")
  const { incarnation, replicas } = directory.own()
  let [[, stored] = []] = yield* Effect.orDie(store.read(roleKey))
  // Releases up to 0.4.0 stored no role, and all their tabs were replicas.
  const startsAsReplica = replicas === "all" ||
    (stored === undefined ? isFounder || incarnation > 1 : stored !== "light")
  let isWanted = startsAsReplica
  let isVacating = false
  let failures = 0
  let failuresAlone = 0
  let reported: string | null = null

  const show = (phase: Phase): void => {
    const isRunning = phase === "replica" || phase === "stopping"
    const next = isRunning || (isWanted && reported !== "light") ? "replica" : "light"
    if (next !== reported) {
      reported = next
      learn({ role: next })
    }
    // Until its engine has stopped, the journal may hold more than the checkpoint.
    if (next !== stored) {
      stored = next
      run(Effect.ignore(store.write([put(roleKey, next)], false)))
    }
    directory.set({ role: isRunning ? "replica" : isWanted ? "starting" : "light" })
  }
  const giveWay = (): void => {
    isWanted = false
    role.stop()
    directory.set({ role: "light", lacksEngine: true })
  }
  const late = new Alarm(clock, giveWay)
  const retry = new Alarm(clock, () => directory.set({ lacksEngine: undefined }))

  const loaded = (failure: string | null): void => {
    late.set(Infinity)
    if (failure === null) return directory.set({ lacksEngine: undefined })
    failuresAlone = directory.host() === null ? failuresAlone + 1 : 0
    if (failuresAlone >= triesMax) return void run(Effect.fail(failure))
    // A tab that has started as a replica may hold the only copy of the match, so it keeps trying.
    if (reported === "replica") return
    retry.set(clock.nowMs() + backoffMs(retries, failuresAlone > 0 ? 0 : failures++))
    giveWay()
  }

  if (startsAsReplica) role.start()
  let before = role.phase()
  show(before)
  yield* role.watch(inline((phase: Phase) => {
    if (before === "starting") loaded(role.loadFailure())
    before = phase
    show(phase)
  }))

  return {
    promote: (): void => {
      if (isWanted || role.phase() !== "light" || directory.own().lacksEngine) return
      isWanted = true
      late.set(clock.nowMs() + loadMs)
      show("starting")
      role.start()
    },
    /** Another replica may fail while the clients move, so `isSurplus` is asked again afterwards. */
    demote: (isSurplus: () => boolean): void => {
      if (isVacating || !isWanted || role.phase() !== "replica") return
      isVacating = true
      run(Effect.map(vacate, () => {
        isVacating = false
        if (!isSurplus()) return
        isWanted = false
        role.stop()
      }))
    }
  }
})

const checkEveryMs = 100

/** Without any relay, the tabs of one browser still meet. */
const meetingStateOf = (relays: ReadonlyArray<RelayStatus>): Situation["meeting"] =>
  relays.length === 0 || relays.some(({ refusal, state }) => state === "connected" && refusal === undefined)
    ? "working"
    : relays.every(({ state }) => state === "failed")
    ? "failed"
    : "connecting"

/**
 * Connects `SelfPromotion` to what a light client hears. Calls `start` when this tab should start its engine although
 * nobody has asked it to.
 */
const bidForPromotion = Effect.fnUntraced(function*(clock: Clock, start: () => void) {
  const [directory, heard, links, meeting] = yield* Effect.all([Directory, HeardReplicas, TabLinks, Meeting])
  const { admits } = yield* WiderParty
  const config = yield* ClusterConfig
  const { crowd } = (yield* Meeting).presence
  const policy = new SelfPromotion(clock.random(), config.suspectAfterMs)
  let hasPlayed = false
  let wasLeft = false
  let unlinkedAtMs = -Infinity
  let hadSeveral = false
  let severalAtMs = -Infinity

  const look = (): void => {
    const own = directory.own()
    const hasHost = directory.host() !== null
    hasPlayed ||= hasHost
    const others = Array.from(directory.others().values(), ({ card }) => card)
    if (hadSeveral) severalAtMs = clock.nowMs()
    hadSeveral = others.filter(({ role }) => role === "replica").length > 1
    const answers = heard.list().filter(({ heardAtMs, peerId }) => heardAtMs > unlinkedAtMs && admits(peerId))
    const move = policy.step(
      {
        own,
        others,
        hasHost,
        hearsReplica: answers.some(({ serves }) => serves !== null && isSame(serves, own.rules)),
        hearsNode: answers.length > 0,
        meeting: meetingStateOf(meeting.relays()),
        hasPlayed,
        wasLeft,
        isEarly: wasLeft && !hasHost && clock.nowMs() - severalAtMs < givenUpWithinMs(config)
      },
      clock.dateMs(),
      crowd.spreadMs
    )
    if (move === "start") return start()
    if (move !== "rest") alarm.advance(clock.nowMs() + checkEveryMs + crowd.spreadMs / 50)
    if (move === "bid" && !own.bids && hasPlayed) {
      heard.seek()
      meeting.check()
    }
    // The winner's bid keeps the others waiting until it announces itself as a replica.
    if (own.role !== "starting") directory.set({ bids: move === "bid" || undefined })
  }
  const alarm = new Alarm(clock, look)

  yield* links.watch(inline((change: TabLinkChange) => {
    if (change._tag !== "down") return
    unlinkedAtMs = clock.nowMs()
    wasLeft = change.reason === "left" || change.reason === "closed"
    look()
  }))
  yield* directory.watch(look)
  yield* heard.watch(inline(look))
  meeting.listen({ relay: look })
})

export class Roles extends Context.Tag("hostless/tab/Roles")<Roles, {
  /** Call it before the tab stops. The last replica waits here until a light client has taken the match. */
  readonly leave: Effect.Effect<void>
}>() {}

/** A newcomer whose promotion takes longer plays as a light client meanwhile. */
const settleMs = 10_000
/** The page ends the Worker 4 s after it has asked it to stop, and the handover needs some of that. */
const successorMs = 2_500

const make = Effect.gen(function*() {
  const [directory, links, setup, { quorum }] = yield* Effect.all([Directory, TabLinks, TabSetup, ClusterConfig])
  // The built-in start screen reads the site's settings without knowing the game.
  const problem = problemOfReplicas(setup.replicas, yield* TabGame)
  if (problem !== null) return yield* Effect.fail({ detail: `"replicas" in hostless.json ${problem}` })
  const clock = yield* DriverClock.make
  directory.set({ replicas: quorum ? "all" : setup.replicas ?? usualReplicas })
  const changes = yield* makeRoleChanges(clock)
  const settling = new Alarm(clock, directory.settle)
  const mayLeave = Effect.unsafeMakeLatch(false)

  /** A light client's rules count once it runs an engine, which can take the match before the outdated tabs leave. */
  const reportRules = ({ others, own }: PartyView): void => {
    const replicas = [...others, ...links.peers()].filter(({ role }) => role === "replica")
    const all = replicas.flatMap(({ rules = own.rules }) => isSame(rules, own.rules) ? [] : describe(rules))
    const otherRules = [...new Set(all)].sort()
    if (String(otherRules) !== String(setup.facts().otherRules ?? [])) setup.learn({ otherRules })
  }

  const view = (): PartyView => ({ own: directory.own(), others: linkedCards(directory), host: directory.host() })
  const look = (): void => {
    const party = view()
    reportRules(party)
    if (party.own.isLeaving) return awaitsSuccessor(party) ? undefined : mayLeave.unsafeOpen()
    const order = orderFor(party)
    if (order === "replica") changes.promote()
    else if (order === "light") changes.demote(() => orderFor(view()) === "light")
    if (directory.isSettled()) return
    if (party.own.role === "replica" || party.own.lacksEngine || (order === null && staysLight(party))) {
      directory.settle()
    } else if (party.host !== null) settling.advance(clock.nowMs() + settleMs)
  }

  yield* directory.watch(look)
  yield* bidForPromotion(clock, changes.promote)

  return Roles.of({
    leave: Effect.suspend(() => {
      directory.set({ isLeaving: true })
      return Effect.asVoid(Effect.timeoutOption(mayLeave.await, successorMs))
    })
  })
})

export const layer = Layer.scoped(Roles, make)
