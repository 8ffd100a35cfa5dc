/**
 * Restores rooms from write-ahead logs that may have format 1, of 0.4.0 or earlier. Such a log has no state records, so any
 * event can follow a room's last snapshot, and only the rules that wrote it can apply those.
 */
import type { Run } from "../../core/data/codec/Logs.ts"
import { isSame, rulesOf } from "../../core/host/RulesId.ts"
import type { AppliedEntry } from "../../core/replication/replica/CheckedStates.ts"
import type { RecordedGame } from "../../core/room/Recorded.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { Log } from "../../core/storage/journal/LogReader.ts"
import { advanced } from "../../core/storage/journal/Outlines.ts"
import { misfitOf, rulesIn } from "../../core/storage/journal/Records.ts"
import { Restoring } from "../../core/storage/journal/Restoring.ts"
import type { Event } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { formatVersion } from "../../protocol/Journal.ts"
import { formerRulesAdvice, formerRulesOf } from "../FormerRules.ts"
import { upgradeRoom, withRules } from "../Room.ts"

export const isLegacy = ({ header }: Log): boolean => header?.format === formatVersion

/** Whether nothing but ticks can follow a room's last state, so that other rules can continue it. */
export const isFinal = (log: Log): boolean =>
  !isLegacy(log) || !log.hasEvents || log.checkpoint?.onlyTicksFollow === true

/** It must have no fields, because the constructor of `Restoring` does all the work before they would be set. */
export class EarlierRestoring<File extends Log> extends Restoring<File> {
  /** The game's `formerRules` come first, because an old header may name no more than its version. */
  override writerOf(file: Log): RecordedGame | null {
    const { header } = file
    const former = header && formerRulesOf(this.game, header.version)
    const isFormer = former !== null && misfitOf(former, header!) === null && isSame(rulesOf(former), rulesIn(header!))
    // Only `define` existed when such a log was written.
    return isFormer ? former : isLegacy(file) && former !== this.game ? null : super.writerOf(file)
  }

  override gapIn(file: File): string | null {
    const { version } = file.header!
    return isFinal(file) || this.writerOf(file) !== null
      ? null
      : `version ${version} did not stop cleanly under an earlier release of hostless, `
        + `and only its own rules can apply its last events. ${formerRulesAdvice(version)}`
  }

  protected override hasLastTicks(file: File): boolean {
    return isLegacy(file) || super.hasLastTicks(file)
  }

  /** The room is upgraded only now, because its old events need its old form. A replay keeps that form. */
  protected override completed(state: RoomState, file: File): RoomState {
    const writtenBy = rulesIn(file.header!)
    return this.replay === undefined ? upgradeRoom(state, this.game, writtenBy) : withRules(state, writtenBy)
  }

  protected override deviates(entry: AppliedEntry, file: File): boolean {
    return !isLegacy(file) && super.deviates(entry, file)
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
