/** Takes the journal off the path of plain ticks, where each write is expensive. */
import { Context, Effect } from "effect"
import { recordLagMaxMs } from "../../../core/room/StateRecords.ts"
import type { WriteAhead } from "../../../core/storage/journal/WriteAhead.ts"

export interface DeferralSwitch {
  /** Whether plain ticks may be shown before they are written. */
  readonly isOn: () => boolean
  /** Completes once `isOn` is false. */
  readonly whenOff: Effect.Effect<void>
}

/** With a switch, everything but plain ticks is written before it is shown, however slow the disk is. */
export class TickDeferral extends Context.Reference<TickDeferral>()("hostless/TickDeferral", {
  defaultValue: (): DeferralSwitch | null => null
}) {}

export interface Pacing {
  readonly isDeferring: () => boolean
  /** Wakes the writer, now or within a second. */
  readonly appended: () => void
  readonly hasSwitch: boolean
  /** To be repeated while the journal runs. */
  readonly tasks: ReadonlyArray<Effect.Effect<unknown>>
}

/** `work` wakes the writer. */
export const pacing = (log: WriteAhead, work: Effect.Latch): Effect.Effect<Pacing> =>
  Effect.map(TickDeferral, (deferral): Pacing => {
    if (deferral === null) {
      return {
        isDeferring: () => false,
        appended: () => work.unsafeOpen(),
        hasSwitch: false,
        tasks: []
      }
    }
    const deferred = Effect.unsafeMakeLatch(false)
    const due = Effect.timeoutOption(deferral.whenOff, recordLagMaxMs)
    return {
      isDeferring: deferral.isOn,
      appended: () => (deferral.isOn() && !log.isWriteDue ? deferred : work).unsafeOpen(),
      hasSwitch: true,
      tasks: [deferred.whenOpen(Effect.all([due, deferred.close, work.open]))]
    }
  })
