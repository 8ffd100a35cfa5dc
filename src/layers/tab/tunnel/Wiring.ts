/** Carries the tunnels' messages over the links, or within this tab, and ends the tunnels of links that fail. */
import { Effect } from "effect"
import type { Duty } from "../../../core/tab/TunnelLiveness.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { FromReplica, isPiece, ToReplica } from "../../../protocol/Tunnel.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { runner } from "../../../services/node/Organs.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import type { Clock } from "../../../webrtc/Clock.ts"
import { inline } from "../../queues/Subscribers.ts"
import { PageStore } from "../../sessions/PageStore.ts"
import * as StoredBots from "../StoredBots.ts"
import { type TabLinkChange, TabLinks, type TabPeer } from "../TabLinks.ts"
import { TabSetup } from "../TabSetup.ts"
import { OwnPage } from "./OwnPage.ts"
import * as Probing from "./Probing.ts"
import type { ServedTabs } from "./ServedTabs.ts"

/** A replica that still runs this long after announcing its end is used again. */
export const leavingMs = 10_000

/** `served` returns null without an engine. `changed` asks for a new choice of replica, soon. */
export const make = Effect.fnUntraced(function*(clock: Clock, served: () => ServedTabs | null, changed: () => void) {
  const [{ peerId: self }, links, mesh, setup] = yield* Effect.all([NodeIdentity, TabLinks, PeerLinks, TabSetup])
  const store = yield* Effect.provide(PageStore, StoredBots.layer(setup.store))
  const run = yield* runner("tunnels")
  const leavingUntilMs = new Map<PeerId, number>()

  const dutyOf = ({ knowsLight, peerId, role }: TabPeer): Duty | null => {
    if (peerId === page.server) return "server"
    if (served()?.has(peerId)) return "client"
    return !knowsLight ? null : served() === null ? "spare" : role === "light" ? "standby" : null
  }
  const watchLinks = (): void => links.peers().forEach((peer) => probing.watch(peer.peerId, dutyOf(peer)))

  const onFinding = (id: PeerId, finding: Probing.Finding): void => {
    if (finding === "suspect") served()?.dismiss(id, false)
    // The failure detector decides about a link between two engines.
    const isOwn = served() === null || links.peer(id)?.role === "light"
    if (finding === "abandon" && isOwn) run(mesh.disconnect(id, "abandoned"))
    changed()
  }
  const probing = yield* Probing.make(clock, onFinding)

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
