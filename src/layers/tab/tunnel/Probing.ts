/** Drives the `Liveness` of a tab's links between light clients and replicas, with one timer for all. */
import { Effect } from "effect"
import { type Duty, Liveness } from "../../../core/tab/TunnelLiveness.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { Probe } from "../../../protocol/Tunnel.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Complete from "../../../services/node/Complete.ts"
import { Alarm, type Clock } from "../../../webrtc/Clock.ts"
import { TabLinks } from "../TabLinks.ts"

export type Finding = "suspect" | "recovered" | "abandon"

export const make = Effect.fnUntraced(function*(clock: Clock, report: (id: PeerId, finding: Finding) => void) {
  const [config, links, tabs] = yield* Effect.all([ClusterConfig, Complete.PeerLinks, TabLinks])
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
