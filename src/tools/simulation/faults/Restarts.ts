/**
 * Applies the faults that stop processes and start them again, including an operator's mistakes with data directories.
 * Each method returns false if its fault had no effect.
 */
import type { SimulatedCluster } from "../SimulatedCluster.ts"
import type { Twins } from "../Twins.ts"
import type { Disturbances } from "./Disturbances.ts"
import { type Fault, scopeOf } from "./Fault.ts"
import type { FaultTimer } from "./FaultTimer.ts"
import { between } from "./NetworkFaults.ts"

/** If the chosen task has not come up within this time, the process is killed anyway. */
const crashWithinMs = 2_000

/** A copy that starts this long after its original is clearly the later one. */
const cloneAfterMs = 100

export type Mistake = Extract<Fault, { readonly kind: "wiped-dir" | "copied-dir" | "restart" | "cloned-dir" }>

export class Restarts {
  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly timer: FaultTimer,
    private readonly disturbances: Disturbances,
    private readonly note: (words: string) => void,
    private readonly twins: Twins
  ) {}

  crash(fault: Extract<Fault, { readonly kind: "crash" }>): boolean {
    const { cluster, timer } = this
    const { downMs, slot, tasks, torn } = fault
    const scope = scopeOf(fault)
    const crashed = (): void => {
      this.note(`the process in slot ${slot} crashes`)
      this.disturbances.happen("rest")
      timer.later(scope, downMs, () => cluster.start(slot))
    }
    const process = cluster.at(slot)
    if (!cluster.crashBefore(slot, tasks, torn, crashed)) return false
    timer.later(scope, crashWithinMs, () => {
      if (cluster.at(slot) === process && cluster.crash(slot, torn)) crashed()
    })
    return true
  }

  mistake(fault: Mistake, index: number): boolean {
    switch (fault.kind) {
      case "wiped-dir":
        return this.wipe(fault)
      case "copied-dir":
        return this.copy(fault)
      case "cloned-dir":
        return this.clone(fault, index)
      case "restart":
        return this.restart(fault)
    }
  }

  private wipe({ downMs, othersLateMs, slot }: Extract<Fault, { readonly kind: "wiped-dir" }>): boolean {
    const { cluster } = this
    if (!cluster.wipe(slot)) return false
    this.twins.switchOff(slot)
    this.timer.later("rest", downMs, () => cluster.start(slot))
    if (othersLateMs === null) return true
    const order = Array.from({ length: cluster.options.nodes }, (_, other) => other)
    this.blackout({ kind: "blackout", order, power: false, downMs: downMs + othersLateMs, apartMs: 0 })
    return true
  }

  private copy({ afterMs, isApart, slot }: Extract<Fault, { readonly kind: "copied-dir" }>): boolean {
    const disk = this.twins.copy(slot)
    if (disk !== null) this.timer.later("twin", afterMs, () => this.twins.start(slot, disk, isApart))
    return disk !== null
  }

  private clone({ forMs, side, slot }: Extract<Fault, { readonly kind: "cloned-dir" }>, index: number): boolean {
    const { cluster, cluster: { cables } } = this
    const disk = cluster.twin?.isUp === true ? null : this.twins.copy(slot)
    if (disk === null) return false
    cluster.crash(slot, true)
    const order = Array.from({ length: cluster.options.nodes }, (_, other) => other)
    this.blackout({ kind: "blackout", order, power: false, downMs: 2 * cloneAfterMs, apartMs: 0 })
    cables.cut(index, between(side), side[0])
    this.timer.until("cuts", forMs, () => cables.mend(index))
    this.timer.later("rest", cloneAfterMs, () => cluster.start(slot))
    this.timer.later("twin", 2 * cloneAfterMs, () => this.twins.start(slot, disk, false))
    return true
  }

  private restart(fault: Extract<Fault, { readonly kind: "restart" }>): boolean {
    const { cluster } = this
    const isNode = (slot: number) => slot < cluster.options.nodes
    const stops = fault.stops.filter(isNode)
    const stop = (slot: number) => fault.crash ? cluster.crash(slot, true) : cluster.leave(slot)
    stops.forEach((slot, i) => this.timer.later("rest", i * fault.stopApartMs, () => stop(slot)))
    const upMs = (stops.length - 1) * fault.stopApartMs + fault.downMs
    fault.starts.filter(isNode).forEach((slot, i) =>
      this.timer.later("rest", upMs + i * fault.startApartMs, () => cluster.bringBack(slot))
    )
    return true
  }

  /** Thin clients keep running and observe the recovery. */
  blackout({ apartMs, downMs, order, power }: Extract<Fault, { readonly kind: "blackout" }>): boolean {
    const { cluster } = this
    const struck = order.filter((slot) => slot < cluster.options.nodes && cluster.crash(slot, true, power))
    struck.forEach((slot, i) => this.timer.later("rest", downMs + i * apartMs, () => cluster.start(slot)))
    return struck.length > 0
  }

  /** Stops the processes in quick succession and restarts them in reverse order. */
  storm(fault: Extract<Fault, { readonly kind: "storm" }>): boolean {
    const { crash, downMs, slots, withinMs } = fault
    const scope = scopeOf(fault)
    const step = withinMs / slots.length
    const living = slots.filter((slot) => this.cluster.at(slot) !== null)
    living.forEach((slot, i) => {
      this.timer.later(scope, i * step, () => {
        if (crash) this.cluster.crash(slot, true)
        else this.cluster.leave(slot)
      })
      this.timer.later(scope, downMs + (living.length - i) * step, () => this.cluster.start(slot))
    })
    return living.length > 0
  }
}
