/** Stores a session's position while it runs, because a client that is killed gets no chance to do so at the end. */
import { mainRoom } from "../../../protocol/ForClients.inlined.ts"
import { emptyRoomMs } from "../../../protocol/Limits.ts"
import { equals } from "../../../protocol/SameReign.ts"
import type { StoredPosition } from "../../../protocol/StoredPosition.ts"
import { positionOf, type PositionStore } from "./Positions.ts"
import type { Output, State } from "./State.ts"
import { onlyTicks, type ReceivedView } from "./Views.ts"

/** Views that add only ticks are stored this often. */
const writeEveryMs = 250

/** For how long the room is certain to last if the client goes now. */
const lastsMs = ({ node, room, seat }: State): number => {
  if (node?.lifetimeMs === undefined && node?.saves === true && room === mainRoom) return Number.MAX_SAFE_INTEGER
  return seat === null ? 0 : node?.lifetimeMs ?? emptyRoomMs
}

/** The player has seen two histories, so the next session owes a notice whichever of them survives. */
const markUnreported = (store: PositionStore, unreportedTicks: number): void => {
  const stored = store.read()
  if (stored !== null && stored.unreportedTicks === undefined) store.write({ ...stored, unreportedTicks })
}

export interface Dependencies {
  readonly session: () => State
  /** The store of the session's room. Null while nothing may be stored. */
  readonly store: () => PositionStore | null
  /** The ticks of a rollback that has left the session, but has not reached the app. */
  readonly unreportedTicks?: () => number | undefined
  readonly dateMs: () => number
  readonly after: (delayMs: number, run: () => void) => unknown
}

export class PositionWriter {
  private written: StoredPosition | null = null
  private latest: ReceivedView | null = null
  private isPausing = false
  private isDue = false

  constructor(private readonly deps: Dependencies) {}

  /** Call it with the session's outputs. */
  handle(output: Output): void {
    if (output._tag === "viewed") return this.viewed(output.shown)
    if (output._tag === "refused" && /^(?:ended|closed|expired)$/.test(output.reason)) this.deps.store()?.write(null)
    else if (output._tag === "action-settled" || output._tag === "set-back") this.write()
    else this.writeSoon()
  }

  write(): void {
    const session = this.deps.session()
    const store = this.deps.store()
    const { losses, played, reigns, seat, views: { shown } } = session
    if (store === null || shown === null) return
    // The old position stays until its loss has been reported or ruled out.
    const unreportedTicks = losses.owed?.ticks ?? this.deps.unreportedTicks?.()
    if (unreportedTicks !== undefined) return markUnreported(store, unreportedTicks)
    if (played !== undefined || session.forkedTicks !== undefined) return
    const earlierMs = seat === null ? store.read()?.untilMs ?? 0 : 0
    const untilMs = Math.max(earlierMs, this.deps.dateMs() + lastsMs(session))
    const { foundedMs } = session.cluster ?? {}
    const { viewedIn: clusterId } = session
    const origin = { ...(foundedMs !== undefined && { foundedMs }), ...(clusterId !== undefined && { clusterId }) }
    const view = session.lastChange?.position ?? shown.view
    this.written = { ...positionOf(view), untilMs, ...origin, ...(reigns && { reigns }) }
    store.write(this.written)
  }

  private viewed(shown: ReceivedView): void {
    const { deps, latest, written } = this
    const position = deps.session().lastChange?.position ?? shown.view
    const isEmpty = position.seq < shown.view.seq
    this.latest = shown
    if (this.isNewReign(position) || (!isEmpty && this.mayShowMove(latest, shown))) this.write()
    else if (!isEmpty || written?.seq !== position.seq) this.writeSoon()
  }

  /** In a room that idles, one log entry can stand for several ticks, and so hide a move in the count. */
  private mayShowMove(before: ReceivedView | null, shown: ReceivedView): boolean {
    return before === null || !onlyTicks(before, shown)
      || (this.deps.session().node?.idles === true && shown.view.seq > before.view.seq + 1)
  }

  private isNewReign({ lineage }: StoredPosition): boolean {
    return !equals(lineage.at(-1)!.reign, this.written?.lineage.at(-1)!.reign ?? null)
  }

  private writeSoon(): void {
    this.isDue = this.isPausing
    if (this.isPausing) return
    this.write()
    this.isPausing = true
    this.deps.after(writeEveryMs, () => {
      this.isPausing = false
      if (this.isDue) this.writeSoon()
    })
  }
}
