/** Checks that a seat's inputs were applied exactly once and in order, using the running hash in each view. */
import { continues, type Position } from "../../../core/client/session/Views.ts"
import { hash } from "../../../core/data/StateHash.ts"
import { type Acknowledged, follows, type Numbered } from "../../../core/room/InputLedger.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { inputsPerMessageMax } from "../../../protocol/Input.ts"
import type { RoomView } from "../../../protocol/View.ts"

export class SeatAudit {
  /** Null until the first view that shows the seat. */
  private from: Acknowledged | null = null
  /** The inputs sent after `from`. No others may be applied. */
  private pending: Array<Numbered> = []
  /** Keeping the whole view until the player's next input would move it to the old generation, which is costly to collect. */
  private newest: Position | null = null
  private wasHere = false
  /**
   * Whether the client has sent inputs through this node yet. Until it has, inputs that it sent through another node
   * may still be applied.
   */
  private isReported = false

  /** `node` is this node, through which the inputs are sent. */
  constructor(private readonly seat: number, private readonly node: PeerId) {}

  /**
   * Records inputs. Returns false if they leave a gap or contradict an earlier input with the same number, in which
   * case they must not be forwarded.
   */
  sent(inputs: ReadonlyArray<Numbered>): boolean {
    const last = this.pending.at(-1)
    const first = this.pending[0]
    if (first !== undefined && last !== undefined) {
      for (const [number, input] of inputs) {
        const known = this.pending[number - first[0]]
        if (number >= first[0] && known !== undefined && hash(known[1]) !== hash(input)) return false
      }
      if (inputs[0]![0] > last[0] + 1) return false
    }
    this.isReported = true
    for (const numbered of inputs) {
      const before = (this.pending.at(-1) ?? this.from)?.[0] ?? numbered[0] - 1
      if (numbered[0] === before + 1 && this.pending.length < inputsPerMessageMax) this.pending.push(numbered)
    }
    return true
  }

  /**
   * Checks a view's acknowledgement for the seat. Returns false if an input was lost, duplicated or changed. The audit
   * restarts from the view if the lineage has changed, or if this view or the previous one has the seat on another
   * node.
   */
  viewed(view: RoomView): boolean {
    const to = view.acks[this.seat]
    if (to === undefined) return true
    const before = this.newest
    const isHere = view.seats[this.seat]?.node === this.node
    if (before !== null && !(continues(before, view) && this.wasHere && isHere)) {
      this.from = null
      this.pending = []
      this.isReported = false
    }
    this.newest = { clock: view.clock, lineage: view.lineage, seq: view.seq }
    this.wasHere = isHere
    const from = this.from
    if (from !== null && to[0] <= from[0]) return to[0] < from[0] || to[1] === from[1]
    const agrees = from === null || !this.isReported || follows(from, this.pending, to)
    this.from = to
    const rest = this.pending.filter(([number]) => number > to[0])
    this.pending = rest[0]?.[0] === to[0] + 1 ? rest : []
    return agrees
  }
}
