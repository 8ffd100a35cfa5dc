/**
 * Asks for the state of each room that is blocked on this node, and answers such requests. The state travels in the
 * log, so a node that fails again when it replays the log finds it there. Synchronous.
 */
import type { WishOf } from "../../protocol/Committed.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import { commandBytesMax } from "../../protocol/Raft.ts"
import type { ProposalQueue } from "./ProposalQueue.ts"
import type { RoomsService } from "./Rooms.ts"
import { encodeSnapshot } from "./Snapshots.ts"

const partBytes = commandBytesMax / 2
/** Each request goes to the next peer. After `quickAsks`, probably none of them has the room. */
const [quickAsks, quickMs, slowMs] = [16, 300, 5_000]

export class RoomSupply {
  private readonly asked = new Map<RoomId, { readonly count: number; readonly atMs: number }>()
  private readonly wanted = new Set<RoomId>()
  private readonly sending = new Set<RoomId>()

  constructor(
    private readonly self: PeerId,
    private readonly peers: ReadonlySet<PeerId>,
    private readonly rooms: RoomsService,
    private readonly queue: ProposalQueue,
    private readonly nowMs: () => number
  ) {
    rooms.watch({
      lacks: ({ from, room }) => from === self && !this.sending.has(room) && this.wanted.add(room),
      receiving: (room) =>
        this.asked.set(room, { count: (this.asked.get(room)?.count ?? 0) % quickAsks, atMs: nowMs() })
    })
  }

  /** Call periodically. Returns whether there may be something to propose. */
  poll(): boolean {
    const [{ asked, wanted }, log] = [this, this.rooms.log()]
    if (log === null) return false
    for (const room of asked.keys()) if (!log.blocked.has(room)) asked.delete(room)
    for (const room of log.blocked.keys()) this.ask(room)
    for (const room of wanted) {
      if (log.blocked.has(room)) continue
      const { end, state } = log.slotOf(room)
      const bytes = encodeSnapshot({ reign: null, rooms: state ? [state] : [], ended: end ? [end] : [] })
      const of = Math.ceil(bytes.length / partBytes)
      this.send({ _tag: "part", room, asOf: log.backlog.position, at: 0, of, bytes })
    }
    wanted.clear()
    return asked.size + this.sending.size > 0
  }

  private ask(room: RoomId): void {
    const { atMs, count } = this.asked.get(room) ?? { atMs: -Infinity, count: 0 }
    if (this.nowMs() - atMs < (count < quickAsks ? quickMs : slowMs)) return
    this.asked.set(room, { atMs: this.nowMs(), count: count + 1 })
    this.queue.add({ _tag: "lacks", room, from: [...this.peers][count % this.peers.size] ?? this.self })
  }

  /** `whole` has all the bytes. One part at a time leaves space for the other rooms' requests. */
  private send(whole: WishOf<"part">): void {
    const [{ at, bytes, of, room }, log] = [whole, this.rooms.log()]
    const part = { ...whole, bytes: bytes.subarray(at * partBytes, (at + 1) * partBytes) }
    const isQueued = this.queue.add(part, (outcome) => {
      this.sending.delete(room)
      if (outcome !== null && at + 1 < of && log === this.rooms.log()) this.send({ ...whole, at: at + 1 })
    })
    if (isQueued) this.sending.add(room)
  }
}
