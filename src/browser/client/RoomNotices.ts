/** Makes sure that every rollback and every change of host reaches the app or, failing that, the player. */
import type { Output } from "../../core/client/session/State.ts"
import type { ReceivedView } from "../../core/client/session/Views.ts"
import type { HostChanged } from "../../protocol/Session.ts"
import type { Client } from "./Client.ts"
import { Listeners } from "./Listeners.ts"
import type { HostChange, Rollback } from "./Room.ts"

/** Shows what the app does not listen for. Null stands for a change of host. */
export type Announce = (rollback: Rollback | null) => void

/** An app adds its listeners within this long after it has connected. */
const listensWithinMs = 1_000
/** A node reports a change of host within this long after its first view. One that the client has only just reached does not. */
const reportedWithinMs = 500

const warn: Announce = (rollback) =>
  rollback && console.warn(
    `hostless: the last ${Math.ceil(rollback.seconds)} s of play were undone (${rollback.cause}). `
      + "Use room.onRollback() to tell the player."
  )

export class RoomNotices {
  readonly hostChanges = new Listeners<HostChange>()
  lastChange: HostChanged | null = null
  /** Whether the page before this one handed its session over, for an update or to move to another node. */
  isContinued = false
  private readonly rollbacks = new Listeners<Rollback>()
  private unreported: Array<Rollback> = []
  private seen: { readonly room: string; readonly host: string } | null = null
  private reportedEpoch = 0
  private hasMoved = false
  private match = ""
  private leftTicks: number | null = null
  private isHandedOver = false

  /** `onTold` is called when a rollback has been reported. */
  constructor(
    private readonly client: Client,
    private readonly onTold: () => void,
    private readonly announce: Announce = warn
  ) {}

  /** Whether a rollback has been noticed but not yet reported. */
  get isOwed(): boolean {
    return this.unreported.length > 0 || this.client.session.losses.owed !== null
  }

  /** The ticks of the first rollback that is waiting for a listener. */
  get unreportedTicks(): number | undefined {
    return this.unreported[0]?.ticks
  }

  /** Call this when the app gets the room. It cannot listen earlier. */
  handedOver(): void {
    this.isHandedOver = true
    if (this.unreported.length > 0) this.client.clock.after(listensWithinMs, this.reportRollbacks)
  }

  onRollback(listener: (rollback: Rollback) => void): () => void {
    if (this.unreported.length > 0) this.client.clock.after(0, () => this.rollbacks.isEmpty || this.reportRollbacks())
    return this.rollbacks.add(listener)
  }

  /** The tab is changing to another match. `ticks` is the length of the play that it leaves behind, if any. */
  switched(ticks: number | null): void {
    this.seen = null
    this.leftTicks ??= ticks
  }

  /** Call before each view. Play is undone only once another match is shown, since the tab may come back. */
  showing(match: string): void {
    if (this.leftTicks !== null && match !== this.match) this.undone("split", this.leftTicks, [])
    this.leftTicks = null
    this.match = match
  }

  handle(output: Output): void {
    if (output._tag === "lost") {
      const { scores, ticks, wasStored } = output.lost
      this.undone(wasStored ? "absence" : "split", ticks, scores)
    } else if (output._tag === "set-back") {
      this.undone(this.hasMoved || this.isContinued ? "failover" : "absence", output.ticks, [])
    } else if (output._tag === "welcomed") this.hasMoved = this.seen !== null
    else if (output._tag === "viewed") this.viewed(output.shown)
    else if (output._tag === "passed" && output.message._tag === "host-changed") {
      this.lastChange = output.message
      const { cause, epoch, failoverMs, room = this.seen?.room, to } = output.message
      if (cause !== "start" && this.seen !== null && room === this.seen.room) {
        this.changed(epoch, to.name, failoverMs)
      }
    }
  }

  /** Reports the rollbacks that are still waiting for a listener. */
  readonly reportRollbacks = (): void => {
    if (!this.isHandedOver) return
    for (const rollback of this.unreported.splice(0)) {
      if (this.rollbacks.isEmpty) this.announce(rollback)
      else this.rollbacks.emit(rollback)
      this.onTold()
    }
  }

  private undone(cause: Rollback["cause"], ticks: number, scores: Rollback["scores"]): void {
    // An action can be undone without a whole tick, and apps would then report "0 s".
    this.unreported.push({ cause, ticks, seconds: Math.max(1, ticks) / this.client.session.node!.tickRate, scores })
    if (!this.rollbacks.isEmpty) this.reportRollbacks()
    else if (this.isHandedOver) this.client.clock.after(listensWithinMs, this.reportRollbacks)
  }

  private viewed({ view: { lineage, room } }: ReceivedView): void {
    const before = this.seen
    const { epoch, host } = lineage.at(-1)!.reign
    if (before?.room === room && before.host === host) return
    const seen = { room, host }
    this.seen = seen
    if (before?.room !== room) {
      this.reportedEpoch = 0
      return
    }
    this.client.clock.after(reportedWithinMs, () => {
      const { cluster } = this.client
      const name = (cluster?.nodes.find(({ peerId }) => peerId === host) ?? cluster?.host)?.name ?? host.slice(0, 8)
      if (this.seen?.room === seen.room && epoch > this.reportedEpoch) this.changed(epoch, name, null)
    })
    // The other side of a split, or a restarted cluster, may have a lower epoch.
    if (epoch < this.reportedEpoch) this.reportedEpoch = 0
  }

  private changed(epoch: number, host: string, failoverMs: number | null): void {
    if (epoch === this.reportedEpoch) return
    this.reportedEpoch = epoch
    if (this.hostChanges.isEmpty) this.announce(null)
    else this.hostChanges.emit({ epoch, host, failoverMs })
  }
}
