/**
 * Tracks which machines can reach each other under overlapping network faults. Faults are keyed by slot, so they also
 * apply to a process that restarts there.
 */
import type { VirtualNetwork } from "../../layers/node/virtual/VirtualNetwork.ts"
import { type Conditions, wholeCable } from "../../layers/node/virtual/VirtualPaths.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import * as Paths from "./Paths.ts"

/** Returns true if traffic from one slot to another is dropped. */
export type Cut = (from: number, to: number) => boolean

interface Machine {
  readonly slot: number
  readonly peerId: PeerId
  readonly isCopy: boolean
}

/** How long after it has ended a retransmission can still explain a late step, in milliseconds. */
const resendRememberedMs = 20_000

export class Cables {
  /** The longest round trip of wide-area paths, in milliseconds, or 0 on a LAN. Oracles extend their deadlines by it. */
  readonly roundTripMs: number
  private readonly cuts = new Map<number, Cut>()
  /** For some cuts, the slot whose side a copy of a node is on. Other cuts treat it like its original. */
  private readonly copiesBeside = new Map<number, number>()
  private readonly holes = new Map<number, Cut>()
  private readonly disturbances = new Map<number, Partial<Conditions>>()
  /** The cuts currently applied to the network, by peer id. */
  private readonly applied = new Map<string, readonly [PeerId, PeerId]>()
  /** When each direction was last repaired, by slot. */
  private readonly mendedAtMs = new Map<string, number>()
  /** The slot of every process so far. The last packets of a dead one still take its path. */
  private readonly slotOf = new Map<PeerId, number>()
  /** The longest delays that retransmissions have recently caused on wide-area paths. */
  private resends: ReadonlyArray<{ readonly lateMs: number; readonly untilMs: number }> = []

  constructor(
    private readonly network: VirtualNetwork,
    private readonly base: Conditions,
    private readonly slots: number,
    private readonly nowMs: () => number,
    /** The process that runs in each slot. */
    private readonly at: () => ReadonlyArray<Machine>,
    private readonly paths: Paths.Paths | null = null
  ) {
    this.network.conditions = base
    this.roundTripMs = paths === null ? 0 : Paths.longestMs(paths)
    if (paths === null) return
    network.pathOf = (from, to) =>
      Paths.conditionsOf(paths, this.slotOf.get(from)!, this.slotOf.get(to)!, network.conditions)
    network.onResend = (lateMs) => {
      const longer = this.resends.filter((resend) => resend.lateMs > lateMs && resend.untilMs > nowMs())
      this.resends = [...longer, { lateMs, untilMs: nowMs() + lateMs + resendRememberedMs }]
    }
  }

  /**
   * How much longer than on a LAN an answer may take now, in milliseconds: a round trip, and the longest delay that a
   * retransmission has recently caused.
   */
  get lateMs(): number {
    if (this.paths === null) return 0
    const recent = this.resends.find(({ untilMs }) => untilMs > this.nowMs())
    return this.roundTripMs + Math.max(Paths.resendMs(this.paths), recent?.lateMs ?? 0)
  }

  /** Applies a cut until it is replaced, or `mend` is called with the same key. */
  cut(key: number, cut: Cut, copyBeside?: number): void {
    const replaced = this.cuts.get(key)
    if (replaced !== undefined) this.note(replaced)
    if (copyBeside !== undefined) this.copiesBeside.set(key, copyBeside)
    this.cuts.set(key, cut)
    this.reconcile()
  }

  has(key: number): boolean {
    return this.cuts.has(key)
  }

  /** Records an MTU black hole. The caller has already applied it to the network, where it expires by itself. */
  narrow(key: number, hole: Cut): void {
    this.holes.set(key, hole)
  }

  disturb(key: number, conditions: Partial<Conditions>): void {
    this.disturbances.set(key, conditions)
    this.mix()
  }

  mend(key: number): void {
    this.holes.delete(key)
    const cut = this.cuts.get(key)
    if (cut !== undefined) {
      this.note(cut)
      this.cuts.delete(key)
      this.reconcile()
    }
    if (this.disturbances.delete(key)) this.mix()
  }

  mendAll(): void {
    for (const cut of this.cuts.values()) this.note(cut)
    this.cuts.clear()
    this.holes.clear()
    this.disturbances.clear()
    this.reconcile()
    this.mix()
  }

  isCut(from: number, to: number): boolean {
    for (const cut of this.cuts.values()) if (cut(from, to)) return true
    return this.paths !== null && Paths.isRelayed(this.paths, from, to)
  }

  private separates(from: Machine, to: Machine): boolean {
    for (const [key, cut] of this.cuts) {
      const sideOf = ({ isCopy, slot }: Machine): number => isCopy ? this.copiesBeside.get(key) ?? slot : slot
      if (cut(sideOf(from), sideOf(to))) return true
    }
    return this.paths !== null && Paths.isRelayed(this.paths, from.slot, to.slot)
  }

  /** Whether packets of every size get through. */
  isWhole(from: number, to: number): boolean {
    return !this.isCut(from, to) && ![...this.holes.values()].some((hole) => hole(from, to))
  }

  /** Milliseconds since the last cut between two slots ended. */
  wholeForMs(one: number, other: number): number {
    if (this.isCut(one, other) || this.isCut(other, one)) return 0
    const mendedAtMs = (from: number, to: number) => this.mendedAtMs.get(`${from}>${to}`) ?? -Infinity
    return this.nowMs() - Math.max(mendedAtMs(one, other), mendedAtMs(other, one))
  }

  get unjammedForMs(): number {
    return this.network.unjammedForMs
  }

  private note(cut: Cut): void {
    for (let from = 0; from < this.slots; from++) {
      for (let to = 0; to < this.slots; to++) {
        if (cut(from, to)) this.mendedAtMs.set(`${from}>${to}`, this.nowMs())
      }
    }
  }

  /** Applies the current cuts to the network. Also call this when a node starts. */
  reconcile(): void {
    const nodes = this.at()
    const wanted = new Map<string, readonly [PeerId, PeerId]>()
    for (const from of nodes) {
      this.slotOf.set(from.peerId, from.slot)
      for (const to of nodes) {
        if (from !== to && this.separates(from, to)) {
          wanted.set(`${from.peerId}>${to.peerId}`, [from.peerId, to.peerId])
        }
      }
    }
    for (const [key, direction] of this.applied) {
      if (wanted.has(key)) continue
      this.applied.delete(key)
      this.network.heal(...direction)
    }
    for (const [key, direction] of wanted) {
      if (this.applied.has(key)) continue
      this.applied.set(key, direction)
      this.network.cut(...direction)
    }
  }

  /** Combines all active disturbances, taking the worst value of each condition. */
  private mix(): void {
    let mixed: Conditions = this.base
    for (const more of this.disturbances.values()) {
      mixed = {
        latencyMs: Math.max(mixed.latencyMs, more.latencyMs ?? 0),
        jitterMs: Math.max(mixed.jitterMs, more.jitterMs ?? 0),
        loss: Math.max(mixed.loss, more.loss ?? 0),
        duplication: Math.max(mixed.duplication, more.duplication ?? 0),
        corruption: Math.max(mixed.corruption, more.corruption ?? 0),
        bytesPerSecond: Math.min(mixed.bytesPerSecond, more.bytesPerSecond ?? wholeCable.bytesPerSecond)
      }
    }
    this.network.conditions = mixed
  }
}
