/** Builds a node's `RoutesStatus` from its links, its sessions and the announcements at the meeting. */
import type { Progress } from "../../../browser/webrtc/Driver.ts"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import type { RefusalCause } from "../../../core/diagnosis/Diagnose.ts"
import type { Roster, Standing } from "../../../core/network/routes/Announcing.ts"
import type { Announcement } from "../../../protocol/Discovery.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import type { PeerRoute, RoutesStatus } from "../../../protocol/Routes.ts"
import type { Peer } from "../../../services/PeerLinks.ts"
import * as Endpoints from "./Endpoints.ts"
import type { RtcEndpoint } from "./RtcEndpoint.ts"
import type { RtcSession } from "./RtcSession.ts"

/** A link, with its session if it runs over one. */
export interface Linked {
  readonly peer: Peer
  readonly session: RtcSession | undefined
}

interface Announced {
  readonly name: string
  readonly endpoint: string
  /** A light client, which has reported that it cannot reach this node. */
  readonly isLight: boolean
}

export class RouteTable {
  private readonly announced = new Map<PeerId, Announced>()
  /** Since when each listed peer has had no route. */
  private waiting = new Map<PeerId, number>()

  constructor(
    private readonly endpoint: RtcEndpoint,
    private readonly links: () => ReadonlyArray<Linked>,
    private readonly isWanted: (peerId: PeerId) => boolean = () => true
  ) {}

  hear(announcement: Announcement): void {
    const { kind, light: isLight = false, name, peerId } = announcement
    const endpoint = Endpoints.of(announcement)
    if (kind !== "bye") return setBounded(this.announced, peerId, { name, endpoint, isLight }, 2 * membersMax)
    this.announced.delete(peerId)
    this.endpoint.remotes.get(endpoint).hasLeft = true
  }

  /** Counts the nodes with which this one should link. Light clients are at the meeting too, and do not count. */
  heard(): Pick<Progress, "heard" | "failed"> {
    const { isHeard, remotes } = this.endpoint
    const heard = this.wanted().flatMap(([, one]) => one.isLight ? [] : [remotes.get(one.endpoint)]).filter(isHeard)
    return { heard: heard.length, failed: heard.filter(({ hasFailed }) => hasFailed).length }
  }

  status(): RoutesStatus {
    const { iceErrors, meeting } = this.endpoint
    const { credentials = null, iceUrls = [], isRelayOnly = false, problems = [] } = meeting.ice() ?? {}
    return {
      relays: meeting.relays().map((relay) => ({ ...relay, frames: meeting.frames?.quota(relay.url) ?? null })),
      iceUrls,
      iceErrors: [...problems.map((problem) => ({ ...problem, code: 0 })), ...iceErrors.values()],
      credentials,
      isRelayOnly,
      peers: this.peers()
    }
  }

  refusalOf(peerId: PeerId): RefusalCause | undefined {
    const announced = this.announced.get(peerId)
    return announced && this.endpoint.remotes.get(announced.endpoint).refusal
  }

  roster(): Roster {
    const { isHeard, remotes } = this.endpoint
    const routed = new Set(this.links().filter(({ session }) => session?.path !== null).map(({ peer }) => peer.peerId))
    const roster = new Map<string, Standing>()
    for (const [peerId, { endpoint, isLight }] of this.wanted()) {
      if (isLight) continue
      const remote = remotes.get(endpoint)
      if (!remote.hasLeft) roster.set(endpoint, routed.has(peerId) ? "linked" : isHeard(remote) ? "stranded" : "silent")
    }
    return roster
  }

  private wanted(): ReadonlyArray<readonly [PeerId, Announced]> {
    return Array.from(this.announced).filter(([peerId]) => this.isWanted(peerId))
  }

  private peers(): ReadonlyArray<PeerRoute> {
    const { isHeard, nowMs, remotes } = this.endpoint
    const links = new Map(this.links().map((link) => [link.peer.peerId, link]))
    const idOf = (endpoint: string | null | undefined): PeerId | null =>
      Array.from(links.values()).find(({ session }) => session !== undefined && session.remote === endpoint)?.peer
        .peerId
        ?? null
    for (const peerId of links.keys()) if (this.announced.get(peerId)?.isLight) this.announced.delete(peerId)
    const heard = this.wanted().filter(([, { endpoint }]) => isHeard(remotes.get(endpoint)))
    const waited = this.waiting
    this.waiting = new Map()
    return Array.from(new Set([...links.keys(), ...heard.map(([peerId]) => peerId)]), (peerId): PeerRoute => {
      const link = links.get(peerId)
      const announced = this.announced.get(peerId)
      const carrier = link && link.peer.via[0]
      const path = link?.session?.path
      const route = link === undefined || path === null ? null : path?.route ?? (carrier ? "player" : "direct")
      if (route === null) this.waiting.set(peerId, waited.get(peerId) ?? nowMs())
      const findings = link?.session?.findings ?? (announced && remotes.get(announced.endpoint))
      if (findings !== undefined && link !== undefined) findings.refusal = undefined
      const rttMs = path?.rttMs ?? null
      return {
        peerId,
        name: link?.peer.name ?? announced!.name,
        route,
        via: carrier ?? idOf(path?.through),
        rttMs: rttMs === null ? null : Math.round(rttMs),
        waitedMs: route === null ? Math.round(nowMs() - this.waiting.get(peerId)!) : 0,
        local: Array.from(findings?.local ?? []),
        remote: findings?.remote ? Array.from(findings.remote) : null,
        failure: findings?.failure ?? null
      }
    })
  }
}
