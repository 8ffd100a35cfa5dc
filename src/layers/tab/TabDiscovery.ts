/** Discovery by role. A replica announces itself and dials all others. A light client asks who is there, and dials a few. */
import { type Context, Effect, Random, type Scope, Stream } from "effect"
import { Crowd } from "../../core/tab/Crowd.ts"
import { LightLinks } from "../../core/tab/LightLinks.ts"
import { ReplicaTable } from "../../core/tab/ReplicaTable.ts"
import type { Announcement } from "../../protocol/Discovery.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { DiscoveryService } from "../../services/Discovery.ts"
import { Meeting } from "../../services/network/Meeting.ts"
import { background, repeatedly, supervised } from "../../services/node/Supervisor.ts"
import { type LinkError, PeerLinks } from "../../services/PeerLinks.ts"
import { announce } from "../network/links/LinkPlace.ts"
import { inline, Subscribers } from "../network/queues/Subscribers.ts"
import * as Endpoints from "../network/webrtc/Endpoints.ts"
import type { HeardReplica, HeardReplicas } from "./HeardReplicas.ts"
import { type TabLinkChange, TabLinks } from "./TabLinks.ts"

type Needs = Meeting | PeerLinks | Scope.Scope | TabLinks

const waitingMax = 1_024

export class TabDiscovery {
  private readonly table = new ReplicaTable()
  private readonly announcements = new Subscribers<Announcement>("tab announcements", waitingMax, "sliding")
  private readonly requests = new Subscribers<Announcement>("dial requests", waitingMax, "sliding")
  private readonly lists = new Subscribers<ReadonlyArray<HeardReplica>>("heard replicas", 1, "sliding")
  private readonly changed = Effect.unsafeMakeLatch(false)
  private kept: ReadonlySet<PeerId> = new Set()
  private isReplica = false
  /** Both are set by `run`. */
  private crowd = new Crowd()
  private luck = 0
  /** Null in a replica, and until `run`. */
  private light: LightLinks | null = null
  /** Set by `wrap`, while the links are built. */
  private inner!: DiscoveryService

  constructor(private readonly nowMs: () => number) {}

  readonly wrap = (inner: DiscoveryService): Effect.Effect<DiscoveryService, never, Scope.Scope> => {
    this.inner = inner
    const listen = Stream.runForEach(inner.announcements, (one) => Effect.sync(() => this.hear(one)))
    return Effect.as(background("tab discovery", listen), {
      ...inner,
      announce: () => Effect.void,
      announcements: this.announcements.stream(() => this.announcementsOf(this.table.entries.keys())),
      dialling: {
        isWanted: (peerId) => this.isReplica || (this.light !== null && this.kept.has(peerId) && this.isKnown(peerId)),
        isAnnounced: () => this.isReplica,
        requests: this.requests.stream(() => [])
      }
    })
  }

  readonly service: Context.Tag.Service<HeardReplicas> = {
    list: () =>
      Array.from(this.table.entries.values(), ({ announcement, heardAtMs }) => {
        const { name, peerId, serves = null } = announcement
        return { peerId, name, endpoint: Endpoints.of(announcement), serves, heardAtMs }
      }),
    watch: (observer) => this.lists.watch(() => [this.service.list()], observer),
    seek: () => this.seek([]),
    keep: (replicas) => {
      const before = this.kept
      this.kept = new Set(replicas)
      const added = Array.from(this.kept).filter((peerId) => !before.has(peerId))
      if (this.light === null || (added.length === 0 && before.size === this.kept.size)) return
      this.dial(added)
      this.changed.unsafeOpen()
    }
  }

  /** Announces this tab and links it with all replicas, until the scope closes. */
  readonly asReplica: Effect.Effect<void, LinkError, PeerLinks | Scope.Scope> = Effect.gen(this, function*() {
    yield* Effect.acquireRelease(Effect.sync(() => this.become(true)), () => Effect.sync(() => this.become(false)))
    yield* announce(this.inner, (yield* PeerLinks).place)
  })

  /** Call once the tab has its first role. */
  readonly run: Effect.Effect<void, never, Needs> = Effect.gen(this, function*() {
    const { disconnect } = yield* PeerLinks
    const links = yield* TabLinks
    const presence = (yield* Meeting).presence
    this.crowd = presence.crowd
    this.luck = yield* Random.next
    presence.isLight = (peerId) => links.peer(peerId)?.role === "light"
    const { changed, nowMs, table } = this
    if (!this.isReplica) this.become(false)
    yield* links.watch(inline((change) => this.onLink(change, links.peers().length > 0)))
    const step = Effect.gen(this, function*() {
      changed.unsafeClose()
      if (table.expire((peerId) => links.peer(peerId) !== undefined, nowMs())) this.lists.publish(this.service.list())
      const isHeard = (peerId: PeerId): boolean => table.entries.has(peerId)
      const isInDoubt = table.dueAtMs < Infinity
      const steps = this.light?.next({ links: links.peers(), kept: this.kept, isHeard, isInDoubt }, nowMs())
      if (steps?.shouldSeek) this.seek(steps.stranded)
      for (const peerId of steps?.close ?? []) yield* disconnect(peerId, "left")
      const waitMs = Math.min(table.dueAtMs, steps?.dueAtMs ?? Infinity) - nowMs()
      yield* waitMs === Infinity ? changed.await : Effect.timeoutOption(changed.await, Math.max(1, Math.ceil(waitMs)))
    })
    yield* supervised("replica search", repeatedly(step))
  })

  private become(isReplica: boolean): void {
    this.isReplica = isReplica
    this.light = isReplica ? null : new LightLinks(this.crowd, this.luck)
    this.dial(isReplica ? this.table.entries.keys() : this.kept)
    this.changed.unsafeOpen()
  }

  private hear(announcement: Announcement): void {
    const isNews = this.table.hear(announcement, this.nowMs())
    this.announcements.publish(announcement)
    if (!isNews) return
    this.lists.publish(this.service.list())
    this.changed.unsafeOpen()
  }

  private seek(stranded: ReadonlyArray<PeerId>): void {
    this.inner.seek?.(this.announcementsOf(stranded))
    for (const peerId of this.table.entries.keys()) this.table.doubt(peerId, this.nowMs())
    this.changed.unsafeOpen()
  }

  private onLink(change: TabLinkChange, hasLinks: boolean): void {
    if (change._tag === "down") {
      this.table.doubt(change.peerId, this.nowMs())
      if (this.light !== null && this.kept.has(change.peerId)) this.lost(change.peerId, hasLinks)
    } else if (change.peer.role === "light") {
      // Its own goodbye may be lost, and a tab that has reloaded as a light client sends none.
      for (const last of this.announcementsOf([change.peer.peerId])) this.hear({ ...last, kind: "bye" })
    }
    this.changed.unsafeOpen()
  }

  /** A crowd does not dial replicas that may be dead. It forgets them until they answer a roll call. */
  private lost(peerId: PeerId, hasLinks: boolean): void {
    if (this.crowd.spreadMs === 0) return this.dial([peerId])
    if (hasLinks) this.table.entries.delete(peerId)
    else this.table.entries.clear()
    this.lists.publish(this.service.list())
  }

  private isKnown(peerId: PeerId): boolean {
    return this.crowd.spreadMs === 0 || this.table.entries.has(peerId)
  }

  private dial(peers: Iterable<PeerId>): void {
    for (const announcement of this.announcementsOf(peers)) this.requests.publish(announcement)
  }

  private announcementsOf(peers: Iterable<PeerId>): ReadonlyArray<Announcement> {
    return Array.from(peers).flatMap((peerId) => this.table.entries.get(peerId)?.announcement ?? [])
  }
}
