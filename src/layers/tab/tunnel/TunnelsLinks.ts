/** Implements `Tunnels`: decides who serves this tab's page, whenever a link, a card or the engine changes. */
import { Effect, Layer, Stream } from "effect"
import { Alarm } from "../../../browser/webrtc/Clock.ts"
import { isSame } from "../../../core/host/RulesId.ts"
import { majority } from "../../../core/raft/Quorum.ts"
import type { Facts } from "../../../core/tab/Joining.ts"
import { type Candidate, ReplicaChoice } from "../../../core/tab/ReplicaChoice.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import type { ClusterView } from "../../../services/clients/GameClient.ts"
import { Meeting } from "../../../services/network/Meeting.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { background, repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { WiderParty } from "../../../services/tab/WiderParty.ts"
import { inline, Subscribers } from "../../network/queues/Subscribers.ts"
import * as DriverClock from "../../network/webrtc/DriverClock.ts"
import { Directory } from "../Directory.ts"
import { HeardReplicas } from "../HeardReplicas.ts"
import { StoredCheckpoint } from "../StoredCheckpoint.ts"
import { TabLinks } from "../TabLinks.ts"
import { TabRole } from "../TabRole.ts"
import { TabSetup } from "../TabSetup.ts"
import { type Engine, Tunnels } from "../Tunnels.ts"
import * as SeatMoves from "./SeatMoves.ts"
import * as TunnelRouter from "./TunnelRouter.ts"

/** Collects what the links, the meeting and the directory know about each replica that could serve this tab. */
const makeCandidates = Effect.fnUntraced(function*(isFailing: (id: PeerId) => boolean) {
  const [directory, heard, links] = yield* Effect.all([Directory, HeardReplicas, TabLinks])
  const [party, setup] = yield* Effect.all([WiderParty, TabSetup])
  /** Remembered without a link too, or the tab would dial such a replica again and again. */
  const relayed = new Set<PeerId>()

  return (): ReadonlyArray<Candidate> => {
    const replicas = new Map<PeerId, RulesId>()
    const cards = directory.others()
    for (const { peerId, serves } of heard.list()) if (serves !== null) replicas.set(peerId, serves)
    for (const [id, { card, via }] of cards) {
      if (via !== "meeting" && card.role === "replica") replicas.set(id, card.rules)
    }
    for (const { knowsLight, peerId, role, rules } of links.peers()) {
      if (knowsLight && role === "replica" && rules !== undefined) replicas.set(peerId, rules)
      else replicas.delete(peerId)
    }
    for (const { peerId, route } of setup.facts().routes?.peers ?? []) {
      if (peerId !== null && route !== null) relayed[route === "direct" ? "delete" : "add"](peerId)
    }
    for (const id of relayed) if (!replicas.has(id)) relayed.delete(id)
    return [...replicas].filter(([id]) => party.admits(id)).map(([id, rules]) => {
      const { holdsMatch = false, host = null, isBehind = false, isSlow = false, tab = "visible" } =
        cards.get(id)?.card ?? {}
      return {
        id,
        isLinked: links.peer(id) !== undefined,
        hasRules: isSame(rules, directory.own().rules),
        isFailing: isFailing(id),
        host: holdsMatch ? host : null,
        isBehind,
        isWeak: isSlow || tab !== "visible" || relayed.has(id)
      }
    })
  }
})

/** Reports the facts that depend on who serves this tab's page: its own engine, or another replica. */
const makeProgress = Effect.gen(function*() {
  const [directory, links, { facts, learn }] = yield* Effect.all([Directory, PeerLinks, TabSetup])
  let hasPlayed = false
  let isLost = false

  /** An engine sets `isReconnecting` too, after a freeze, so only changes are reported. */
  const report = (news: Partial<Facts>, isServed: boolean): void => {
    hasPlayed ||= news.hasHost === true
    const wasLost = isLost
    isLost = hasPlayed && !isServed
    const all = isLost === wasLost ? news : { ...news, isReconnecting: isLost }
    const known = Object.keys(all).map((name) => facts()[name as keyof Facts])
    if (JSON.stringify(known) !== JSON.stringify(Object.values(all))) learn(all)
  }

  return {
    ofEngine: ({ diagnoses = [], host, missing, nodes, voters = 0 }: ClusterView): void =>
      report({
        diagnoses,
        hasHost: host !== null,
        linked: nodes.length - 1,
        majority: missing === undefined ? null : { open: voters - missing.length, needed: majority(voters), of: voters }
      }, true),
    ofLight: (server: Candidate | null): Effect.Effect<void> =>
      Effect.map(links.routes, (routes) => {
        const reached = [...directory.others().values()].filter(({ via }) => via !== "meeting").length
        const hasHost = server?.host != null
        // One link reaches the whole party, so the other replicas are neither awaited nor a problem.
        const diagnoses = routes?.diagnoses?.filter(({ code, peer }) =>
          code === "nobody" ? !hasHost : peer === null || server === null
        )
        const linked = reached === 0 ? 0 : Math.max(reached, facts().heard)
        report({ diagnoses: diagnoses ?? [], hasHost, linked, majority: null }, server !== null)
      })
  }
})

/** Routes and diagnoses change without an event. */
const checkEveryMs = { playing: 5_000, waiting: 1_000 }
/** A newcomer plays without a copy of the match if that is too large to arrive within this time. */
const firstCopyMs = 3_000
const vacating = { checkEveryMs: 50, withinMs: 5_000 }

const make = Effect.gen(function*() {
  const [{ peerId: self }, directory, heard, role] = yield* Effect.all([
    NodeIdentity,
    Directory,
    HeardReplicas,
    TabRole
  ])
  const [clock, due, progress] = yield* Effect.all([DriverClock.make, Effect.makeLatch(true), makeProgress])
  const changed = (): void => due.unsafeOpen()
  let engine: (Engine & { view: ClusterView | null; vacantUntilMs: number }) | null = null
  const router = yield* TunnelRouter.make(clock, () => engine?.tabs ?? null, changed)
  const candidates = yield* makeCandidates(router.isFailing)
  const { page } = router
  const alarm = new Alarm(clock, changed)
  const choice = new ReplicaChoice(clock.random)
  const { crowd } = (yield* Meeting).presence
  const servers = new Subscribers<PeerId | null>("the serving replica", 16, "sliding")
  let wasServed = false
  let isStopping = false
  let kept = ""
  let chosen: PeerId | null = null
  let copyDueAtMs = Infinity
  const stored = yield* StoredCheckpoint

  /** A newcomer plays only once it could continue the match, because its replica may be the only one. */
  const awaitsCopy = (other: Candidate | null): boolean => {
    if (other === null || wasServed || engine !== null || stored.position() !== null) return false
    copyDueAtMs = other.host === null ? Infinity : Math.min(copyDueAtMs, clock.nowMs() + firstCopyMs)
    if (clock.nowMs() >= copyDueAtMs) return false
    alarm.advance(copyDueAtMs)
    return true
  }

  const chooseOther = (): Candidate | null => {
    choice.staysPut = page.hasNarrowLink
    const { againAtMs, kept: ids, server } = choice.choose(candidates(), clock.nowMs(), crowd.spreadMs)
    const keptNow = [...ids].sort().join()
    if (keptNow !== kept) {
      kept = keptNow
      heard.keep(ids)
    }
    alarm.advance(Math.min(againAtMs, clock.nowMs() + checkEveryMs[server?.host ? "playing" : "waiting"]))
    // A newcomer who fills a vacancy plays only as a replica.
    return wasServed || (role.phase() === "light" && directory.isSettled()) ? server : null
  }

  /** The other replica that should serve the page. A promoted tab stays with it until its own engine has caught up. */
  const otherServer = (): Candidate | null => {
    if (engine === null) return chooseOther()
    const isVacating = clock.nowMs() < engine.vacantUntilMs
    const isReady = page.server === self || (engine.view?.host != null && directory.own().holdsMatch === true)
    const other = isVacating || !isReady ? chooseOther() : null
    return other !== null && !other.isFailing && (isVacating || other.host !== null) ? other : null
  }

  const choose = Effect.suspend(() => {
    due.unsafeClose()
    if (isStopping) return Effect.void
    const before = chosen
    const other = otherServer()
    chosen = other?.id ?? (engine && self)
    page.moveTo(awaitsCopy(other) ? null : chosen)
    if (chosen !== before) servers.publish(chosen)
    wasServed ||= page.server !== null
    router.watchLinks()
    if (other !== null || engine === null) return progress.ofLight(other)
    if (engine.view !== null) progress.ofEngine(engine.view)
    return Effect.void
  })
  yield* Effect.all([directory.watch(changed), heard.watch(inline(changed)), role.watch(inline(changed))])
  yield* supervised("choice of replica", repeatedly(Effect.zipRight(due.await, choose)))

  const serveWith = Effect.fnUntraced(function*(given: Engine) {
    const current = { ...given, view: null as ClusterView | null, vacantUntilMs: -Infinity }
    engine = current
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        engine = null
        router.announceLeaving()
        for (const id of current.tabs.ids) if (id !== self || !isStopping) current.tabs.dismiss(id, true)
        changed()
      })
    )
    const viewed = (view: ClusterView): void => {
      current.view = view
      changed()
    }
    yield* background("progress reports", Stream.runForEach(current.cluster, (view) => Effect.sync(() => viewed(view))))
  })

  const vacate = Effect.gen(function*() {
    const current = engine
    const untilMs = clock.nowMs() + vacating.withinMs
    if (current === null) return
    current.vacantUntilMs = clock.nowMs() + TunnelRouter.leavingMs
    router.announceLeaving()
    changed()
    while (clock.nowMs() < untilMs && (current.tabs.ids.length > 0 || (yield* current.hasSeats))) {
      yield* Effect.sleep(vacating.checkEveryMs)
    }
  })

  return Tunnels.of({
    attach: (port) => page.attach(port),
    server: () => page.server,
    watch: (observer) => servers.watch(() => [chosen], observer),
    copied: changed,
    farewell: () => {
      isStopping = true
      if (engine !== null) router.announceLeaving()
    },
    serveWith,
    toTab: router.toTab,
    vacate
  })
})

export const layer = Layer.merge(Layer.scoped(Tunnels, make), SeatMoves.layer)
