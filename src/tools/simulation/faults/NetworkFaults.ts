/** Applies the faults of the network. `index` is a fault's number in the plan, under which `Cables` tracks it. */
import type { VirtualNetwork } from "../../../layers/node/virtual/VirtualNetwork.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Cut } from "../Cables.ts"
import type { SimulatedCluster } from "../SimulatedCluster.ts"
import { type Fault, type PlannedFault, scopeOf } from "./Fault.ts"
import type { FaultTimer } from "./FaultTimer.ts"

export class NetworkFaults {
  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly timer: FaultTimer,
    private readonly note: (words: string) => void
  ) {}

  /** Applies a fault of the cables until its time is over. Returns false if it had no effect. */
  impair(fault: CableFault, index: number): boolean {
    const { cluster, cluster: { cables } } = this
    const scope = scopeOf(fault)
    switch (fault.kind) {
      case "partition":
      case "one-way":
      case "bridge":
      case "ring":
      case "sparse":
        cables.cut(index, cutBy(fault))
        break
      case "split":
        this.split(fault, index)
        break
      case "flapping": {
        const { forMs, periodMs, slot } = fault
        const flaps = Math.ceil(forMs / periodMs)
        for (let i = 0; i < flaps; i++) {
          this.timer.later(scope, i * periodMs, () => cables.cut(index, (from, to) => from === slot || to === slot))
          this.timer.later(scope, (i + 0.5) * periodMs, () => cables.mend(index))
        }
        break
      }
      case "latency":
        cables.disturb(index, { latencyMs: fault.latencyMs, jitterMs: fault.jitterMs })
        break
      case "loss":
      case "duplication":
      case "corruption":
        cables.disturb(index, { [fault.kind]: fault.share })
        break
      case "bandwidth":
        cables.disturb(index, { bytesPerSecond: fault.bytesPerSecond })
        break
      case "clog":
      case "stuck":
      case "blocked":
      case "narrow": {
        const from = cluster.at(fault.from)
        const to = cluster.at(fault.to)
        if (from === null || to === null || from === to) return false
        impairLink(cluster.lan.network, fault, from.peerId, to.peerId)
        const both = "both" in fault && fault.both
        if (both) impairLink(cluster.lan.network, fault, to.peerId, from.peerId)
        if (fault.kind === "narrow") {
          const isThere = (a: number, b: number): boolean => a === fault.from && b === fault.to
          cables.narrow(index, (a, b) => isThere(a, b) || (both && isThere(b, a)))
        }
        break
      }
    }
    this.timer.until(scope, fault.forMs, () => cables.mend(index))
    return true
  }

  private split({ movers, movesMs, side }: Extract<Fault, { readonly kind: "split" }>, index: number): void {
    const { cables } = this.cluster
    let now = side
    cables.cut(index, between(now))
    movers.forEach((slot, i) =>
      this.timer.later("cuts", movesMs[i] ?? 0, () => {
        if (!cables.has(index)) return
        this.note(`the machine in slot ${slot} changes sides`)
        now = now.includes(slot) ? now.filter((other) => other !== slot) : [...now, slot]
        cables.cut(index, between(now))
      })
    )
  }

  secondNetwork(fault: Extract<Fault, { readonly kind: "second-network" }>, index: number): boolean {
    const { forMs, isOnly, slots } = fault
    const { cables } = this.cluster
    const many = this.cluster.inSecondNetwork(slots, true)
    if (isOnly) cables.cut(index, (from, to) => slots.includes(from) && slots.includes(to))
    this.timer.until(scopeOf(fault), forMs, () => {
      cables.mend(index)
      this.cluster.inSecondNetwork(slots, false)
    })
    return many > 0
  }
}

type LinkFault = Extract<PlannedFault["fault"], { readonly kind: "clog" | "stuck" | "blocked" | "narrow" }>

const impairLink = (network: VirtualNetwork, fault: LinkFault, from: PeerId, to: PeerId): void => {
  switch (fault.kind) {
    case "clog":
      return network.clog(from, to, fault.forMs)
    case "stuck":
      return network.stick(from, to, fault.forMs)
    case "blocked":
      return network.block(from, to, fault.forMs)
    case "narrow":
      return network.narrow(from, to, fault.passingBytes, fault.forMs)
  }
}

type CutFault = Extract<
  PlannedFault["fault"],
  { readonly kind: "partition" | "one-way" | "bridge" | "ring" | "sparse" }
>

type CableFault =
  | CutFault
  | LinkFault
  | Extract<
    Fault,
    { readonly kind: "split" | "flapping" | "latency" | "loss" | "duplication" | "corruption" | "bandwidth" }
  >

export const between = (side: ReadonlyArray<number>): Cut => (from, to) => side.includes(from) !== side.includes(to)

const cutBy = (fault: CutFault): Cut => {
  if (fault.kind === "ring") {
    const { order } = fault
    return (from, to) => {
      const apart = Math.abs(order.indexOf(from) - order.indexOf(to))
      return apart !== 1 && apart !== order.length - 1
    }
  }
  if (fault.kind === "sparse") {
    const { pairs } = fault
    return (from, to) => !pairs.some((pair) => pair.includes(from) && pair.includes(to))
  }
  const side = new Set(fault.side)
  if (fault.kind === "one-way") return (from, to) => side.has(from) && !side.has(to)
  const bridge = fault.kind === "bridge" ? fault.bridge : null
  return (from, to) => from !== bridge && to !== bridge && side.has(from) !== side.has(to)
}
