/** Schedules the steps of faults, and records them as disturbances. */
import type { VirtualClock } from "../time/VirtualClock.ts"
import type { Disturbances } from "./Disturbances.ts"
import type { Scope } from "./Fault.ts"

export class FaultTimer {
  /** Once this is set, no further step runs. */
  isStopped = false

  constructor(private readonly time: VirtualClock, private readonly disturbances: Disturbances) {}

  /** Runs a step after `ms`, and records it as a disturbance. */
  later(scope: Scope, ms: number, run: () => void): void {
    this.at(ms, () => {
      this.disturbances.happen(scope)
      run()
    })
  }

  /** Marks a fault as active and schedules its end. */
  until(scope: Scope, ms: number, end: () => void): void {
    this.disturbances.begin(scope)
    this.at(ms, () => {
      this.disturbances.end(scope)
      end()
    })
  }

  at(ms: number, run: () => void): void {
    this.time.at(this.time.elapsedNanos + ms * 1e6, () => {
      if (!this.isStopped) run()
    })
  }
}
