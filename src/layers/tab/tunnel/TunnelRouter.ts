/** Carries the tunnels' messages over the links, or within this tab, and ends the tunnels of links that fail. */
import { Effect, Layer, Schema } from "effect"
import { Alarm, type Clock } from "../../../browser/webrtc/Clock.ts"
import { type Duty, Liveness } from "../../../core/tab/TunnelLiveness.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { FromReplica, isPiece, Probe, ToReplica } from "../../../protocol/Tunnel.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { Contents, PageStore } from "../../clients/sessions/PageStore.ts"
import { inline } from "../../network/queues/Subscribers.ts"
import { put, type Store } from "../Store.ts"
import { type TabLinkChange, TabLinks, type TabPeer } from "../TabLinks.ts"
import { TabSetup } from "../TabSetup.ts"
import { OwnPage } from "./OwnPage.ts"
import type { ServedTabs } from "./ServedTabs.ts"

const botsKey = "bots"

/**
 * `PageStore` in a `Store`, so that the bots which a player has added return after a reload. If the entry cannot be
 * read, it stays as it is, and the match continues without its bots.
 */
const botsIn = (store: Store): Layer.Layer<never> =>
  Layer.effect(
    PageStore,
    Effect.flatMap(store.read(botsKey), ([entry]) => Schema.validate(Contents.fields.bots)(entry?.[1] ?? [])).pipe(
      Effect.map((found) => ({
        found: { access: null, bots: found },
        save: ({ bots }: Partial<Contents>) =>
          bots === undefined ? Effect.void : Effect.catchAll(store.write([put(botsKey, bots)], false), Effect.logError)
      })),
      Effect.catchAll((error) => Effect.as(Effect.logWarning("cannot read this tab's bots", error), null))
    )
  )

type Finding = "suspect" | "recovered" | "abandon"

/** Drives the `Liveness` of a tab's links between light clients and replicas, with one timer for all. */
const makeProbing = Effect.fnUntraced(function*(clock: Clock, report: (id: PeerId, finding: Finding) => void) {
  const [config, links, tabs] = yield* Effect.all([ClusterConfig, PeerLinks, TabLinks])
  const watched = new Map<PeerId, Liveness>()
  /** The bytes that had arrived when the open probe was sent. Its answer may be queued behind a large message. */
  const bytesAtProbe = new Map<PeerId, number | undefined>()

  const heard = (id: PeerId): void => {
    const liveness = watched.get(id)
    if (liveness === undefined) return
    const { isSuspect } = liveness
    bytesAtProbe.delete(id)
    liveness.heard(clock.nowMs())
    alarm.advance(liveness.dueAtMs)
    if (isSuspect) report(id, "recovered")
  }
  const expect = (id: PeerId): void => {
    watched.get(id)?.expect(clock.nowMs())
    alarm.advance(watched.get(id)?.dueAtMs ?? Infinity)
  }
  /** Null ends the watch. */
  const watch = (id: PeerId, duty: Duty | null): void => {
    if (duty === null) {
      bytesAtProbe.delete(id)
      return void watched.delete(id)
    }
    const liveness = watched.get(id) ?? new Liveness(config, duty, links.allowanceMs(id), clock.nowMs())
    liveness.duty = duty
    watched.set(id, liveness)
    alarm.advance(liveness.dueAtMs)
  }

  const alarm: Alarm = new Alarm(clock, () => {
    for (const [id, liveness] of watched) {
      if (bytesAtProbe.has(id) && bytesAtProbe.get(id) !== links.received(id)) heard(id)
      const finding = liveness.check(clock.nowMs())
      if (finding === "abandon") watch(id, null)
      if (finding === "probe") {
        bytesAtProbe.set(id, links.received(id))
        probes.send(id, "probe")
      } else if (finding !== null) report(id, finding)
    }
    alarm.set(Math.min(...Array.from(watched.values(), ({ dueAtMs }) => dueAtMs)))
  })
  const receive = (from: PeerId, message: typeof Probe.Type): void => {
    if (message === "probe") probes.send(from, "answer")
    else watched.get(from)?.answered(clock.nowMs())
    heard(from)
  }
  const probes = yield* tabs.channel("probe", Probe, receive)

  return { expect, heard, watch, isSuspect: (id: PeerId): boolean => watched.get(id)?.isSuspect === true }
})

/** A replica that still runs this long after announcing its end is used again. */
export const leavingMs = 10_000

/** `served` returns null without an engine. `changed` asks for a new choice of replica, soon. */
export const make = Effect.fnUntraced(function*(clock: Clock, served: () => ServedTabs | null, changed: () => void) {
  const [{ peerId: self }, links, mesh, setup] = yield* Effect.all([NodeIdentity, TabLinks, PeerLinks, TabSetup])
  const store = yield* Effect.provide(PageStore, botsIn(setup.store))
  const run = yield* runner("tunnels")
  const leavingUntilMs = new Map<PeerId, number>()

  const dutyOf = ({ knowsLight, peerId, role }: TabPeer): Duty | null => {
    if (peerId === page.server) return "server"
    if (served()?.has(peerId)) return "client"
    return !knowsLight ? null : served() === null ? "spare" : role === "light" ? "standby" : null
  }
  const watchLinks = (): void => links.peers().forEach((peer) => probing.watch(peer.peerId, dutyOf(peer)))

  const onFinding = (id: PeerId, finding: Finding): void => {
    if (finding === "suspect") served()?.dismiss(id, false)
    // The failure detector decides about a link between two engines.
    const isOwn = served() === null || links.peer(id)?.role === "light"
    if (finding === "abandon" && isOwn) run(mesh.disconnect(id, "abandoned"))
    changed()
  }
  const probing = yield* makeProbing(clock, onFinding)

  const fromTab = (from: PeerId, message: ToReplica): void => {
    probing.heard(from)
    const tabs = served()
    const wasServed = tabs?.has(from)
    tabs?.receive(from, message)
    if (tabs?.has(from) !== wasServed) watchLinks()
    if (tabs === null && !isPiece(message) && message._tag === "open") toTab(from, { _tag: "leaving" })
  }
  const fromReplica = (from: PeerId, message: FromReplica): void => {
    probing.heard(from)
    if (isPiece(message)) return page.receive(from, message)
    if (message._tag === "dismissed") page.lose(from)
    else if (message._tag === "leaving") leavingUntilMs.set(from, clock.nowMs() + leavingMs)
    else return page.receive(from, message)
    changed()
  }
  const toTab = (to: PeerId, message: FromReplica): void =>
    to === self ? fromReplica(self, message) : void down.send(to, message)
  const toReplica = (to: PeerId, message: ToReplica): void => {
    if (to === self) return fromTab(self, message)
    if (up.send(to, message) && (isPiece(message) || message._tag === "open")) probing.expect(to)
  }
  const page = new OwnPage(toReplica, store?.found.bots ?? [], (bots) => void (store && run(store.save({ bots }))))
  const down = yield* links.channel("down", FromReplica, fromReplica)
  const up = yield* links.channel("up", ToReplica, fromTab)

  yield* links.watch(inline((change: TabLinkChange) => {
    const id = change._tag === "down" ? change.peerId : change.peer.peerId
    leavingUntilMs.delete(id)
    if (change._tag === "down" || change.peer.role === "light") page.lose(id)
    if (change._tag === "down") {
      probing.watch(id, null)
      served()?.close(id, change.reason === "renewed")
    }
    changed()
  }))

  return {
    page,
    toTab,
    watchLinks,
    isFailing: (id: PeerId): boolean => probing.isSuspect(id) || clock.nowMs() < (leavingUntilMs.get(id) ?? -Infinity),
    announceLeaving: (): void => down.broadcast(links.peers().map(({ peerId }) => peerId), { _tag: "leaving" })
  }
})
