/** Explains interruptions to the player: the banner, the halt card, and what a page shows after moving to another node. */
import type { Registry } from "@effect-atom/atom-react"
import type { Reload, Rollback, RoomSession } from "../../browser/client/index.ts"
import type { Epoch } from "../../protocol/Ids.ts"
import type { HostChanged } from "../../protocol/Session.ts"
import type { Carried } from "./net/Carried.ts"
import type { PageInfo } from "./net/PageInfo.ts"
import * as Place from "./net/Place.ts"
import { bannerOf, goodForMs, newest, type Situation, waitingAfterMs } from "./play/Banner.ts"
import { BotDepartures } from "./play/BotDepartures.ts"
import * as Evening from "./play/Evening.ts"
import * as Halt from "./play/Halt.ts"
import { isSame } from "./play/MatchShown.ts"
import { isMuted, Measures } from "./play/Measures.ts"
import { OwnSeat } from "./play/OwnSeat.ts"
import type { RoomDisplay } from "./RoomDisplay.ts"
import type { Sounds } from "./sound/Sounds.ts"
import * as state from "./state.ts"
import { words } from "./words/words.ts"

const reignsMax = 32

type Departure = Pick<Carried, "epoch" | "node">

export class Notices {
  private lost: Situation["lost"] = null
  /** A rollback whose banner has not been on the screen yet. */
  private unshown: Rollback | null = null
  /** Whether the node has reported on its cluster since the connection opened. */
  told = false
  /** Whether this page can resume after its node restarts. */
  resumes = false
  /** Set once the game has been updated. */
  reload: Reload | null = null
  private refusal: Situation["measure"] = null
  private changed: Situation["changed"] = null
  private moved: Required<Situation>["moved"] = null
  /** The node that the page has left, until the game is visible again and the banner can explain that. */
  private unexplained: Departure | null = null
  private isExplaining = false
  /** Whether the latest view is from the node that the page is connected to now. */
  private isViewFresh = false
  readonly seat = new OwnSeat({ read: Place.heldSeat, write: Place.rememberHeldSeat })
  private readonly measures = new Measures()
  private readonly botDepartures = new BotDepartures()

  constructor(
    private readonly registry: Registry.Registry,
    private readonly session: RoomSession,
    private readonly display: RoomDisplay,
    private readonly sounds: Sounds,
    private readonly pageInfo: () => Promise<PageInfo>
  ) {}

  viewed(nowMs: number): void {
    const view = this.session.details.view
    if (view === null) return
    this.isViewFresh = true
    this.measures.viewed(view, nowMs)
    this.botDepartures.viewed(view, nowMs)
  }

  /** `isGone`: the seat has expired, and no other is free. Every other refusal explains itself. */
  seatRefused(isGone: boolean): void {
    if (isGone && !this.seat.isKept(null)) this.seat.lostAtMs = performance.now()
    this.changed = null
    this.seat.released()
  }

  /** Whether the player has had the time to read about the latest interruption. */
  get isSettled(): boolean {
    const nowMs = performance.now()
    const movedAtMs = this.moved === null ? -Infinity : this.moved === "arriving" ? nowMs : this.moved.atMs
    const kind = this.registry.get(state.banner)?.kind
    return this.unexplained === null && !this.isExplaining && nowMs - movedAtMs >= goodForMs && kind !== "good" &&
      kind !== "loss"
  }

  botRefused(): void {
    this.refusal = { text: words.banner.noBot, atMs: performance.now() }
  }

  undone(rollback: Rollback): void {
    this.unshown = rollback
  }

  /** Called on each frame that shows the game. */
  drawn(): void {
    const { epoch, node, silentMs } = this.session.details
    if (this.unshown !== null && silentMs <= waitingAfterMs) {
      const { scores, ticks } = this.unshown
      const notice = { _tag: "lost", epoch: epoch as Epoch, ticks, tickRate: node!.tickRate, scores } as const
      this.lost = { notice, atMs: performance.now() }
      this.unshown = null
    }
    if (this.moved === "arriving") this.moved = null
    if (this.unexplained !== null && silentMs <= waitingAfterMs) void this.explainMove(this.unexplained)
  }

  /** Shows what the previous page showed, until this one has caught up. */
  restore(carried: Carried): void {
    this.moved = "arriving"
    this.unexplained = carried.wasConnected === true ? null : carried
    this.registry.set(state.lastFrame, carried.frame)
    this.registry.set(state.aspect, carried.aspect)
    this.registry.set(state.goal, carried.goal)
    this.registry.set(state.scoreMax, carried.scoreMax)
    this.registry.set(state.scores, carried.scores)
    this.registry.set(state.reigns, carried.reigns)
    this.registry.set(state.evening, carried.evening)
    Place.rememberEvening(Evening.toText(carried.evening))
  }

  /** The session has connected to another node. */
  switched(from: Departure): void {
    this.unexplained ??= from
    this.isViewFresh = false
  }

  /** The game may never appear after a move, so the page stops showing the old one. */
  abandonMove(): void {
    this.unexplained = this.moved = null
    this.registry.set(state.lastFrame, null)
  }

  hostChanged(notice: HostChanged, atMs: number): void {
    const { from, to } = notice
    this.changed = {
      notice,
      atMs,
      from: from === null ? null : this.display.machineOf({ ...from, self: false }),
      wasOwnNode: from !== null && from.peerId === this.session.details.node?.peerId,
      to: this.display.machineOf(to)
    }
    this.registry.set(state.reigns, [...this.registry.get(state.reigns), notice].slice(-reignsMax))
    if (notice.cause !== "start") this.sounds.play("hostChange")
  }

  /** Updates the banner and the halt card. */
  updateBanner(nowMs: number): void {
    const cluster = this.registry.get(state.cluster)
    const halt = this.halt(nowMs)
    const banner = halt !== null ? null : bannerOf({
      link: this.registry.get(state.link),
      silentMs: this.session.details.view === null ? null : this.session.details.silentMs,
      isReconnecting: this.session.room?.connection.status === "reconnecting",
      download: this.session.details.download,
      queue: this.session.details.queue,
      isWeak: this.session.room?.connection.isWeak === true,
      host: cluster?.host == null ? null : this.display.machineOf(cluster.host),
      tooSlow: cluster?.tooSlow?.map(this.display.nameOf) ?? [],
      told: this.told,
      isMuted: isMuted(this.session.details.view?.moderation, this.session.details.seat),
      measure: newest(newest(this.measures.last, this.botDepartures.last), this.refusal),
      moved: this.moved,
      changed: this.changed,
      isIntact: this.isIntact,
      seatLostAtMs: this.seat.lostAtMs,
      isSeated: this.session.details.seat !== null,
      lost: this.lost
    }, nowMs)
    if (!isSame(halt, this.registry.get(state.halt))) this.registry.set(state.halt, halt)
    if (!isSame(banner, this.registry.get(state.banner))) this.registry.set(state.banner, banner)
  }

  private get isIntact(): boolean {
    const { epoch, isRollbackOwed, seat } = this.session.details
    const isSeen = this.isViewFresh && epoch !== null && epoch >= (this.changed?.notice.epoch ?? 0)
    return isSeen && isRollbackOwed !== true && this.unshown === null && this.seat.isKept(seat)
  }

  /** The host change that made this page leave its node was announced before it arrived, so the page asks for it. */
  private async explainMove({ epoch, node }: Departure): Promise<void> {
    this.unexplained = null
    this.isExplaining = true
    const { lastChange } = await this.pageInfo().catch(() => ({ lastChange: undefined }))
    this.isExplaining = false
    const isMissed = lastChange !== undefined && lastChange.epoch > epoch &&
      lastChange.epoch !== this.changed?.notice.epoch &&
      (lastChange.room ?? this.session.details.room) === this.session.details.room
    const atMs = performance.now()
    if (isMissed) this.hostChanged(lastChange, atMs)
    this.moved = { from: node, to: this.registry.get(state.node)?.name ?? words.halt.thisNode, atMs, epoch }
  }

  /** A room that is only shown behind the lobby must not keep the player from choosing another. */
  private fault(): Halt.Halt | null {
    const { room, stance } = this.registry.get(state.presence)
    const fault = this.session.room?.id === room ? this.session.room.connection.fault : undefined
    if (fault === undefined || stance === "lobby" || stance === "elsewhere") return null
    return Halt.ofFault(fault, stance === "joining")
  }

  private halt(nowMs: number): Halt.Halt | null {
    if (this.reload !== null) return Halt.ofUpdate(this.reload)
    const { link } = this.session.details
    const cluster = this.registry.get(state.cluster)
    const node = this.registry.get(state.node)
    if (link.standing._tag === "open") return (cluster && Halt.ofCluster(cluster, this.display.nameOf)) ?? this.fault()
    return Halt.ofLink({
      link,
      node: node?.name ?? null,
      isHere: this.registry.get(state.isHere),
      others: (cluster?.nodes ?? []).flatMap(({ name, self, state }) => self || state !== "up" ? [] : [name]),
      plays: this.session.details.seat !== null,
      seatKeptMs: node?.seatKeptMs ?? null,
      resumes: this.resumes
    }, nowMs)
  }
}
