/**
 * Restores rooms from write-ahead logs that may have format 1, of 0.4.0 or earlier. Such a log has no state records, so any
 * event can follow a room's last snapshot, and only the rules that wrote it can apply those.
 */
import type { Run } from "../../core/data/codec/Logs.ts"
import type { AppliedEntry } from "../../core/replication/replica/CheckedStates.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { Log } from "../../core/storage/journal/LogReader.ts"
import { advanced } from "../../core/storage/journal/Outlines.ts"
import { rulesIn } from "../../core/storage/journal/Records.ts"
import { Restoring } from "../../core/storage/journal/Restoring.ts"
import type { Event } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { formatVersion } from "../../protocol/Journal.ts"
import { upgradeRoom } from "../Room.ts"

export const isLegacy = ({ header }: Log): boolean => header?.format === formatVersion

/** Whether nothing but ticks can follow a room's last state, so that other rules can continue it. */
export const isFinal = (log: Log): boolean =>
  !isLegacy(log) || !log.hasEvents || log.checkpoint?.onlyTicksFollow === true

/** It must have no fields, because the constructor of `Restoring` does all the work before they would be set. */
export class EarlierRestoring<File extends Log> extends Restoring<File> {
  override gapIn(file: File): string | null {
    return isFinal(file) || this.readsEventsOf(file)
      ? null
      : `version ${file.header!.version} did not stop cleanly under an earlier release of hostless, `
        + "and only its own rules can apply its last events"
  }

  protected override hasLastTicks(file: File): boolean {
    return isLegacy(file) || super.hasLastTicks(file)
  }

  /** The room gets its rules only now, because the first entry of an old epoch would remove them. */
  protected override completed(state: RoomState, file: File): RoomState {
    return upgradeRoom(state, this.game, rulesIn(file.header!))
  }

  protected override deviates(entry: AppliedEntry, file: File): boolean {
    return !isLegacy(file) && super.deviates(entry, file)
  }

  protected override addState(state: RoomState, file: File): void {
    super.addState(upgradeRoom(state, this.game, null), file)
  }

  /** The result of the events since the room's previous snapshot was not recorded. */
  protected override supersede(room: RoomId): ReadonlyArray<Event> {
    const file = this.outlines.get(room)?.file
    if (file !== undefined && !isFinal(file)) this.applyTail(room)
    return super.supersede(room)
  }

  /** The room's head has to follow its events even if they cannot be applied. */
  protected override addRun(run: Run, file: File): void {
    const { events, room } = run
    const outline = this.outlines.get(room)
    if (!isFinal(file) && room === (this.replay?.room ?? room) && outline?.head.seq === events[0]!.seq - 1) {
      this.outlines.set(room, { ...events.reduce(advanced, outline), file })
    }
    super.addRun(run, file)
  }
}
