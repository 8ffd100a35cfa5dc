/**
 * Checks that undone play is reported. A node is a witness of everything that it has shown, even before a restart,
 * provided that its journal has brought that back. When its room stops containing that, it must log so and notify its
 * clients. Play that no surviving node or client has a record of cannot be reported. Thin clients have their own oracle.
 */
import { justBegunMs } from "../../../core/replication/ColdStart.ts"
import * as Nonces from "../../../core/room/Nonces.ts"
import * as Room from "../../../core/room/Room.ts"
import { droppedMessage, undoneMessage } from "../../../layers/hosting/UndonePlay.ts"
import type { Notice } from "../../../services/clients/GameClient.ts"
import type { SimulatedDisk } from "../SimulatedDisk.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import type { SimulatedProcess } from "../SimulatedProcess.ts"
import { BoundedMap } from "./BoundedMap.ts"
import { keyOf, shownOf, stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { World } from "./World.ts"

const rememberedMin = 8_192

/** A state, and the one before it on the node that had it first. */
interface Point {
  readonly seq: number
  readonly parent: Point | undefined
}

const names = new WeakMap<Room.RoomState, string>()

const nameOf = (state: Room.RoomState): string => {
  return names.getOrInsertComputed(state, () => `${state.seed}/${keyOf(state.reign)}/${state.seq}/${Room.hash(state)}`)
}

/**
 * Tells histories apart by their contents. Two copies of one node can host the same epoch, and then order different
 * events under the same numbers, which no lineage reveals.
 */
export class Branches {
  private readonly points = new BoundedMap<Point>(rememberedMin)
  private readonly last = new WeakMap<SimulatedNode, Room.RoomState>()
  private isEmpty = true

  look(node: SimulatedNode): void {
    const before = this.last.get(node)
    const state = stateOf(node)
    if (state === null || state === before) return
    this.last.set(node, state)
    this.isEmpty = false
    if (this.points.get(nameOf(state)) !== undefined) return
    // A new host may adopt the other copy's history and extend it between two looks.
    const continues = before?.seed === state.seed && before.seq < state.seq && Room.contains(state, before)
      && Nonces.forkedAt(before, state) === null
    const parent = continues ? this.points.get(nameOf(before)) : undefined
    this.points.set(nameOf(state), { seq: state.seq, parent })
  }

  /** Whether the histories of two states are known to differ at an event that both have. */
  haveForked(one: Room.RoomState, other: Room.RoomState): boolean {
    if (this.isEmpty) return false
    let a = this.points.get(nameOf(one))
    let b = this.points.get(nameOf(other))
    while (a !== undefined && b !== undefined) {
      if (a.seq === b.seq) return a !== b
      if (a.seq > b.seq) a = a.parent
      else b = b.parent
    }
    return false
  }
}

const reportedWithinMs = 1_000

type Channel = "log" | "notice"

interface Witness {
  readonly node: SimulatedNode
  /** The newest state that the node's clients have seen. */
  seen: Room.RoomState | null
  /** Whether they saw it before the node's restart. */
  isStored: boolean
  /** The match that its journal brought back. */
  readonly storedSeed: number | undefined
  shown: Room.RoomState | null
  /** The process's task count at the last look. Its states change only when that does. */
  tasks: number
  /** Reports made since the last look. */
  readonly reports: Set<Channel>
  readonly owed: Map<Channel, { readonly what: string; sinceMs: number }>
}

export interface Options extends Pick<World, "fail" | "nowMs" | "quorum"> {
  readonly tickRate: number
  /** Whether a stored match must always win over a new one. Random faults can make it lose by the rules for partitions. */
  readonly mustStoredWin: boolean
}

export class UndoneOracle {
  /** By disk, or by process for a node without one. */
  private readonly witnesses = new Map<SimulatedDisk | SimulatedProcess, Witness>()
  private readonly branches = new Branches()

  constructor(private readonly options: Options) {}

  restored(node: SimulatedNode): void {
    const key = node.disk ?? node
    const seen = this.witnesses.get(key)?.seen ?? null
    const state = stateOf(node)
    const isKept = seen !== null && state?.seed === seen.seed && Room.contains(state, seen)
    const fresh = { node, isStored: true, shown: null, tasks: -1, reports: new Set<Channel>(), owed: new Map() }
    this.witnesses.set(key, { ...fresh, storedSeed: state?.seed, seen: isKept ? seen : null })
  }

  said(process: SimulatedProcess, words: string): void {
    if (words === undoneMessage || words === droppedMessage) this.report(process, "log")
  }

  noticed(process: SimulatedProcess, notice: Notice): void {
    if ("lost" in notice) this.report(process, "notice")
    else if ("ended" in notice) { for (const channel of ["log", "notice"] as const) this.report(process, channel) }
  }

  private report(process: SimulatedProcess, channel: Channel): void {
    for (const { node, owed, reports } of this.witnesses.values()) {
      if (node === process && !owed.delete(channel)) reports.add(channel)
    }
  }

  /** `copy` is the last node that started from a copied directory. Before that, equal heads mean equal histories. */
  look(copy: SimulatedNode | null): void {
    const { fail, nowMs } = this.options
    if (copy !== null) { for (const { node } of [{ node: copy }, ...this.witnesses.values()]) this.branches.look(node) }
    for (const [key, witness] of this.witnesses) {
      const { node, owed, reports } = witness
      if (!node.isUp) {
        if (node.disk === null) this.witnesses.delete(key)
        continue
      }
      if (witness.tasks !== node.process.count) this.compare(witness)
      witness.tasks = node.process.count
      if (reports.size > 0) reports.clear()
      if (owed.size === 0) continue
      for (const [channel, debt] of owed) {
        if (!node.process.isRunning) debt.sinceMs = nowMs()
        if (nowMs() - debt.sinceMs > reportedWithinMs) fail("reported", `${debt.what} without a ${channel}`)
      }
    }
  }

  private compare(witness: Witness): void {
    const { node, owed, reports, seen } = witness
    const state = stateOf(node)
    const shown = shownOf(node)
    const isGone = seen !== null && state !== null &&
      (state.seed !== seen.seed || !Room.contains(state, seen) || this.branches.haveForked(state, seen))
    if (isGone || state === null || state.ended) witness.seen = null
    if (isGone && !Room.follows(state, seen)) {
      const debt = { what: `${node.name} dropped ${headOf(seen)}, which it had shown,`, sinceMs: this.options.nowMs() }
      const due = this.mayBeUnaware(witness, seen, state) ? ["log"] as const : ["log", "notice"] as const
      for (const channel of due) if (!reports.has(channel)) owed.set(channel, debt)
      if (witness.storedSeed === seen.seed) this.checkWinner(node, seen, state)
    }
    if (shown !== null && shown !== witness.shown && !shown.ended) {
      // A state from just before a snapshot is no longer in the log, and its loss has been dealt with.
      const isCurrent = state?.seed === shown.seed && Room.contains(state, shown)
      Object.assign(witness, { shown, isStored: false, seen: isCurrent ? shown : null })
    }
  }

  /**
   * A journal does not record how much of it was shown. After a restart, a node therefore only logs the loss of the last
   * second that it ordered itself, and any loss within one match under a quorum, which most likely was never shown.
   */
  private mayBeUnaware({ isStored, node }: Witness, seen: Room.RoomState, state: Room.RoomState): boolean {
    if (!isStored || seen.seed !== state.seed) return false
    const isShort = seen.clock - Room.lastCommonTick(seen, state) < this.options.tickRate
    return this.options.quorum || (isShort && seen.reign.host === node.peerId)
  }

  private checkWinner(node: SimulatedNode, stored: Room.RoomState, winner: Room.RoomState): void {
    const { fail, mustStoredWin, tickRate } = this.options
    const hasJustBegun = winner.clock < Math.min(stored.clock - 2 * tickRate, justBegunMs * tickRate / 1_000)
    if (mustStoredWin && winner.seed !== stored.seed && hasJustBegun) {
      fail("stored", `${node.name} gave up its stored ${headOf(stored)} for a new match at ${headOf(winner)}`)
    }
  }
}
