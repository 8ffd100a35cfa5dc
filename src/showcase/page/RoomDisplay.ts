/** Derives the atoms for players, scores, the match and moderation from the client's latest view. */
import type { Registry } from "@effect-atom/atom-react"
import type { RoomSession } from "../../browser/client/index.ts"
import type { ScenePlayer } from "../../browser/scene/Scene.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { isShowing } from "../../protocol/RoomName.ts"
import type { Cluster } from "../../protocol/Session.ts"
import type { RoomView } from "../../protocol/View.ts"
import * as Place from "./net/Place.ts"
import * as Evening from "./play/Evening.ts"
import { isSame, matchShown } from "./play/MatchShown.ts"
import { scoreLines } from "./play/ScoreLines.ts"
import type { SceneHost } from "./scenes/SceneHost.ts"
import * as state from "./state.ts"
import { wording, words } from "./words/words.ts"

interface Machine {
  readonly peerId: PeerId
  /** The node's name, which defaults to its host name. */
  readonly name: string
  /** Whether it is the page's own node. */
  readonly self: boolean
}

/**
 * Returns `This machine` for the browser's own machine, `Ada's machine` for a node with exactly one player, and
 * otherwise the node's name. On a phone, the page's node is a different machine and appears as `Ada (your node)`.
 */
const machineOf = ({ name, peerId, self }: Machine, seats: RoomView["seats"], isHere: boolean): string => {
  if (self && isHere) return words.machines.this
  const there = Object.values(seats).filter(({ node }) => node === peerId)
  const [player] = there
  // Players on phones count as players at the node they connect to.
  const called = there.length === 1 && player !== undefined && !self ? words.machines.of(player.profile.name) : name
  return self ? words.machines.yours(called) : called
}

/**
 * The seat to label as host: the lowest one at the host's node. Null when the host is a dedicated server.
 * Between tabs, `seatsAt` leaves out the light clients that the host serves.
 */
const seatAtHost = (
  cluster: Pick<Cluster, "host" | "nodes"> | null,
  { seats }: RoomView,
  seatsAt?: (node: PeerId) => ReadonlyArray<number>
): number | null => {
  const host = cluster?.nodes.find(({ peerId }) => peerId === cluster.host?.peerId)
  if (host === undefined || host.clientPort !== null) return null
  const there = Object.entries(seats).flatMap(([seat, { node }]) => node === host.peerId ? [Number(seat)] : [])
    .filter((seat) => seatsAt?.(host.peerId).includes(seat) ?? true)
  return there.length === 0 ? null : Math.min(...there)
}

export class RoomDisplay {
  players: ReadonlyMap<number, ScenePlayer> = new Map()
  /** The dedicated servers, which are nobody's machine. A banner may name one after it has left the cluster. */
  private readonly servers = new Set<PeerId>()

  constructor(
    private readonly registry: Registry.Registry,
    private readonly session: RoomSession,
    private readonly field: SceneHost
  ) {}

  viewed(): void {
    const { registry } = this
    const view = this.session.details.view
    if (view === null) return
    registry.set(state.hasView, true)
    if (isShowing(view.room)) registry.set(state.showingAt, view.clock)
    this.describe()
    this.updatePlayers()
    this.updateMatch()
    const moderation = view.moderation ?? null
    if (!isSame(moderation, registry.get(state.moderation))) registry.set(state.moderation, moderation)
  }

  updateMatch(): void {
    const { cluster, node, seat, view } = this.session.details
    if (view?.match == null) return this.registry.set(state.match, null)
    const summary = cluster?.rooms.find(({ room }) => room === view.room)
    const shown = matchShown(view, {
      seat,
      wants: this.session.room?.match?.ready ?? false,
      tickRate: node?.tickRate ?? 60,
      seatsMin: summary?.seatsMin ?? summary?.seatsMax ?? 2
    })
    if (!isSame(shown, this.registry.get(state.match))) this.registry.set(state.match, shown)
  }

  describe(): void {
    this.field.describe(this.session.details.view?.game)
  }

  updatePlayers(): void {
    const cluster = this.registry.get(state.cluster)
    for (const { clientPort, peerId } of cluster?.nodes ?? []) if (clientPort !== null) this.servers.add(peerId)
    this.registry.set(state.hostName, cluster?.host == null ? null : this.machineOf(cluster.host))
    const view = this.session.details.view
    if (view === null) return
    const hosting = isShowing(view.room) ? null : seatAtHost(cluster, view, this.session.tab?.seatsAt)
    const players = new Map<number, ScenePlayer>()
    for (const [key, { away, profile }] of Object.entries(view.seats)) {
      players.set(Number(key), { seat: Number(key), ...profile, away, hosts: Number(key) === hosting })
    }
    this.players = players
    const seated = [...players.values()]
    if (!isSame(seated, this.registry.get(state.players))) this.registry.set(state.players, seated)
    const offers = this.registry.get(state.presence).stance === "lobby" ? this.session.vacantSeats : []
    if (!isSame(offers, this.registry.get(state.offers))) this.registry.set(state.offers, offers)
    // Until the scene has loaded, the scores carried over from another node stay.
    const { scene } = this.field
    if (scene === null) return
    const lines = scoreLines(seated, scene.standings?.(view.game) ?? [], this.session.details.seat)
    if (!isSame(lines, this.registry.get(state.scores))) {
      this.remember(Evening.winners(this.registry.get(state.scores), lines))
      this.registry.set(state.scores, lines)
    }
  }

  machineOf(node: Parameters<typeof machineOf>[0]): string {
    // In the demo every node is on this machine, so they go by their names.
    if (this.registry.get(state.demoUrl) !== null) return node.name
    const { tab } = this.session
    if (tab !== null) return tab.isOwn?.(node.peerId) ? words.machines.this : this.deviceOf(node.name)
    const seats = this.servers.has(node.peerId) ? {} : this.session.details.view?.seats ?? {}
    return machineOf(node, seats, this.registry.get(state.isHere))
  }

  /** Between tabs, a node goes by its player's name. */
  readonly nameOf = (node: string): string => {
    const { tab } = this.session
    return tab === null ? node : tab.playerAt(node) ?? wording.somebody
  }

  private deviceOf(node: string): string {
    const player = this.session.tab!.playerAt(node)
    return player === null ? words.machines.another : words.machines.of(player)
  }

  private remember(winners: ReturnType<typeof Evening.winners>): void {
    if (winners.length === 0 || isShowing(this.session.details.room)) return
    const evening = Evening.including(this.registry.get(state.evening), winners, this.registry.get(state.hostName))
    Place.rememberEvening(Evening.toText(evening))
    this.registry.set(state.evening, evening)
  }
}
