/** Stores a session's position while it runs, because a client that is killed gets no chance to do so at the end. */
import { mainRoom } from "../../protocol/Ids.ts"
import { emptyRoomMs } from "../../protocol/Limits.ts"
import { equals } from "../../protocol/Reign.ts"
import type { StoredPosition } from "../../protocol/StoredPosition.ts"
import { positionOf, type PositionStore } from "./Positions.ts"
import type { Output, State } from "./State.ts"

/** Ordinary views are stored this often. */
const writeEveryMs = 250

/** For how long the room is certain to last if the client goes now. */
const lastsMs = ({ node, room, seat }: State): number => {
  if (node?.lifetimeMs === undefined && node?.saves === true && room === mainRoom) return Number.MAX_SAFE_INTEGER
  return seat === null ? 0 : node?.lifetimeMs ?? emptyRoomMs
}

export interface Dependencies {
  readonly session: () => State
  /** The store of the session's room. Null while nothing may be stored. */
  readonly store: () => PositionStore | null
  readonly dateMs: () => number
  readonly after: (delayMs: number, run: () => void) => unknown
}

export class PositionWriter {
  private written: StoredPosition | null = null
  private isPausing = false
  private isDue = false

  constructor(private readonly deps: Dependencies) {}

  /** Call it with the session's outputs. */
  handle(output: Output): void {
    if (output._tag === "refused" && /^(?:ended|closed|expired)$/.test(output.reason)) this.deps.store()?.write(null)
    else if (output._tag === "action-settled" || output._tag === "set-back") this.write()
    else if (output._tag === "viewed" && this.isNewReign(output.shown.view)) this.write()
    else this.writeSoon()
  }

  write(): void {
    const [session, store] = [this.deps.session(), this.deps.store()]
    const { losses, played, seat, views: { shown } } = session
    // The old position stays until its loss has been reported or ruled out.
    if (store === null || shown === null || played !== undefined || losses.owed !== null) return
    const earlierMs = seat === null ? store.read()?.untilMs ?? 0 : 0
    const untilMs = Math.max(earlierMs, this.deps.dateMs() + lastsMs(session))
    const { foundedMs } = session.cluster ?? {}
    const { viewedIn: clusterId } = session
    const origin = { ...(foundedMs !== undefined && { foundedMs }), ...(clusterId !== undefined && { clusterId }) }
    store.write(this.written = { ...positionOf(shown.view), untilMs, ...origin })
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
