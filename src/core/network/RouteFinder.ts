/**
 * Finds routes to peers that a node cannot reach directly or no longer hears. Each node advertises to its
 * neighbours which peers it hears and which nodes relay those links. A route lists every node on it, as in BGP (RFC
 * 4271), so it never loops.
 *
 * For example, with nodes in a row A–B–C–D: B advertises C, so A links to C via B. B also links to D via C and
 * advertises that, so A links to D via B and C.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { membersMax } from "../../protocol/Reign.ts"
import { carriersMax, type RoutesMessage } from "../../protocol/Relay.ts"
import { backoffMs } from "../data/Backoff.ts"

/** The nodes that relay a link, in order. */
export type Carriers = ReadonlyArray<PeerId>

/** How long to wait for a direct link before relaying to an unlinked peer. */
const missingMs = 100
/** How long to wait before relaying to a silent peer, which may only have been paused. */
const silentMs = 30
/** The extra delay for the node with the higher id, so that the other one dials first. */
const tieBreakDelayMs = 100
/** How long changes are batched before they are advertised. */
const advertiseAfterMs = 50
/** The initial and maximum backoff between failed dials. */
const againMsMin = 100
const againMsMax = 3_200

/** Roughly how many links a node offers to relay. Each costs 40 frames a second in heartbeats alone. */
const carriedMax = 256
/** The minimum number of peers that a node advertises, despite `carriedMax`. */
const advertisedMin = 4

interface Linked {
  readonly via: Carriers
  heard: boolean
  hosts: boolean
}

interface Search {
  dueAt: number
  tries: number
  /** The route being dialled. */
  dialled: Carriers | null
}

/** The actions for the driver to take now. */
export interface Steps {
  /** The dials to cancel before starting new ones. */
  readonly over: ReadonlyArray<PeerId>
  readonly dials: ReadonlyArray<{ readonly peerId: PeerId; readonly via: Carriers }>
  /** The advertisement to send to all neighbours, or null. */
  readonly tell: { readonly to: ReadonlyArray<PeerId>; readonly message: RoutesMessage } | null
  /** When to call `next` again if nothing else happens, or null if there is no need. */
  readonly dueAt: number | null
}

/** Times are monotonic, in milliseconds. */
export class RouteFinder {
  private readonly links = new Map<PeerId, Linked>()
  /**
   * Each neighbour's advertised routes. They outlive its link, because its next advertisement can arrive before the new
   * link is reported.
   */
  private readonly told = new Map<PeerId, ReadonlyMap<PeerId, Carriers>>()
  private readonly searches = new Map<PeerId, Search>()
  private tellAt: number | null = null
  private offered: ReadonlySet<PeerId> | null = null

  constructor(private readonly self: PeerId) {}

  /** From now on, advertises exactly those of these peers that it hears, however many they are. */
  offerOnly(peers: ReadonlyArray<PeerId>, now: number): void {
    const before = this.offered
    if (before?.size === peers.length && peers.every((peerId) => before.has(peerId))) return
    this.offered = new Set(peers)
    this.tellAt ??= now + advertiseAfterMs
  }

  linked(peerId: PeerId, via: Carriers, now: number): void {
    this.links.set(peerId, { via, heard: true, hosts: false })
    this.tellAt ??= now + advertiseAfterMs
  }

  lost(peerId: PeerId, now: number): void {
    this.links.delete(peerId)
    this.tellAt ??= now + advertiseAfterMs
  }

  /** Records whether a linked peer is currently heard. */
  hears(peerId: PeerId, heard: boolean, now: number): void {
    const link = this.links.get(peerId)
    if (link === undefined) return
    link.heard = heard
    this.tellAt ??= now + advertiseAfterMs
  }

  /** Records whether a peer reports itself as the host. */
  reigns(peerId: PeerId, hosts: boolean, now: number): void {
    const link = this.links.get(peerId)
    if (link === undefined || link.hosts === hosts) return
    link.hosts = hosts
    if (this.links.size > this.toldMost) this.tellAt ??= now + advertiseAfterMs
  }

  hasTold(from: PeerId, { heard }: RoutesMessage): void {
    for (const peer of this.told.keys()) {
      if (this.told.size >= 2 * membersMax && !this.links.has(peer)) this.told.delete(peer)
    }
    this.told.set(from, new Map(heard.map(({ peerId, via }) => [peerId, via])))
  }

  /** Records that a dial has finished, successfully or not. */
  settled(peerId: PeerId, now: number): void {
    const search = this.searches.get(peerId)
    if (search === undefined) return
    search.dialled = null
    search.dueAt = now + backoffMs({ firstMs: againMsMin, maxMs: againMsMax }, search.tries++)
  }

  next(now: number): Steps {
    const over: Array<PeerId> = []
    const dials: Array<Steps["dials"][number]> = []
    const wanted = this.wanted()
    for (const [peerId, { dialled }] of this.searches) {
      if (wanted.has(peerId)) continue
      this.searches.delete(peerId)
      if (dialled !== null) over.push(peerId)
    }
    let dueAt = Infinity
    for (const [peerId, routeFinder] of wanted) {
      const search = this.searchFor(peerId, now)
      if (search.dialled !== null && !routeFinder.some((way) => isSame(way, search.dialled!))) {
        over.push(peerId)
        search.dialled = null
      }
      if (search.dialled === null && search.dueAt <= now) {
        search.dialled = routeFinder[search.tries % routeFinder.length]!
        dials.push({ peerId, via: search.dialled })
      }
      if (search.dialled === null) dueAt = Math.min(dueAt, search.dueAt)
    }
    const tell = this.tellAt !== null && this.tellAt <= now ? this.news() : null
    if (tell !== null) this.tellAt = null
    dueAt = Math.min(dueAt, this.tellAt ?? Infinity)
    return { over, dials, tell, dueAt: dueAt === Infinity ? null : dueAt }
  }

  /** The peers for which a better route than the current one exists, each with those routes, shortest first. */
  private wanted(): ReadonlyMap<PeerId, ReadonlyArray<Carriers>> {
    const wanted = new Map<PeerId, Array<Carriers>>()
    for (const neighbour of this.neighbours()) {
      for (const [peerId, via] of this.told.get(neighbour) ?? []) {
        const link = this.links.get(peerId)
        const most = link !== undefined && this.works(link) ? link.via.length : carriersMax + 1
        if (via.length + 1 >= most) continue
        // Skip routes that visit a node twice.
        if (new Set([this.self, neighbour, ...via, peerId]).size < via.length + 3) continue
        const routeFinder = wanted.get(peerId)
        if (routeFinder === undefined) wanted.set(peerId, [[neighbour, ...via]])
        else routeFinder.push([neighbour, ...via])
      }
    }
    for (const routeFinder of wanted.values()) routeFinder.sort((a, b) => a.length - b.length)
    return wanted
  }

  /**
   * Whether a link is usable. Its first relaying node must be heard too, since the peer's heartbeats may bypass that
   * node.
   */
  private works({ heard, via: [carrier] }: Linked): boolean {
    return heard && (carrier === undefined || this.links.get(carrier)?.heard === true)
  }

  private searchFor(peerId: PeerId, now: number): Search {
    const known = this.searches.get(peerId)
    if (known !== undefined) return known
    const patienceMs = (this.links.has(peerId) ? silentMs : missingMs) + (this.self < peerId ? 0 : tieBreakDelayMs)
    const search: Search = { dueAt: now + patienceMs, tries: 0, dialled: null }
    this.searches.set(peerId, search)
    return search
  }

  /** The peers that are directly linked and currently heard. */
  private neighbours(): ReadonlyArray<PeerId> {
    return [...this.links].filter(([, { heard, via }]) => heard && via.length === 0).map(([peerId]) => peerId).sort()
  }

  private get toldMost(): number {
    return this.offered?.size ?? Math.max(advertisedMin, Math.floor(carriedMax / this.links.size))
  }

  /**
   * Builds the advertisement. If not all peers fit, hosts come first, then their likeliest successors (the highest
   * ids).
   */
  private news(): NonNullable<Steps["tell"]> {
    const heard = [...this.links].filter(([peerId, link]) => this.works(link) && this.offered?.has(peerId) !== false)
      .sort(([a, one], [b, other]) => Number(other.hosts) - Number(one.hosts) || (a < b ? 1 : -1))
      .slice(0, this.toldMost)
      .map(([peerId, { via }]) => ({ peerId, via }))
    const to = [...this.links].filter(([, { via }]) => via.length === 0).map(([peerId]) => peerId)
    return { to, message: { heard } }
  }
}

const isSame = (a: Carriers, b: Carriers): boolean => a.length === b.length && a.every((id, at) => id === b[at])
