/** Batches the events of many rooms into one message per peer. */
import type { LogsCodec } from "../../core/data/codec/Logs.ts"
import { eventsWeightMax, weightOfEvents } from "../../core/data/codec/Weight.ts"
import { isCompared } from "../../core/host/sequencer/IdleRooms.ts"
import { digestOf } from "../../core/room/Digests.ts"
import type * as Room from "../../core/room/Room.ts"
import type { Event } from "../../protocol/Event.ts"
import type { Epoch } from "../../protocol/Ids.ts"
import type { LogEvents } from "../../protocol/Replication.ts"

/**
 * Maximum rooms per message, chosen so that a message stays within the receiver's limit even if every room is full of
 * events.
 */
const logsMax = 256

interface Bundle {
  readonly logs: Array<LogEvents>
  readonly epochs: Array<Epoch>
  readonly steps: Array<number>
}

export class Bundles<To> {
  private readonly waiting = new Map<To, Bundle & { weight: number }>()

  constructor(
    private readonly codec: LogsCodec,
    private readonly digestEvery: number,
    private readonly send: (to: To, bits: Uint8Array, bundle: Bundle) => void
  ) {}

  add(to: To, epoch: Epoch, events: ReadonlyArray<Event>, state: Room.RoomState, step = 0): void {
    const { room, seq } = state
    let bundle = this.waiting.get(to)
    if (bundle === undefined) this.waiting.set(to, bundle = { logs: [], epochs: [], steps: [], weight: 0 })
    const digest = isCompared(events, state, this.digestEvery) ? { seq, hash: digestOf(state) } : null
    bundle.epochs.push(epoch)
    bundle.steps.push(step)
    bundle.logs.push({ room, events, after: null, shown: seq, digest })
    bundle.weight += weightOfEvents(events)
    if (bundle.logs.length === logsMax || bundle.weight > eventsWeightMax) this.flush()
  }

  flush(): void {
    for (const [to, bundle] of this.waiting) {
      this.send(to, this.codec.pack({ epoch: 0 as Epoch, logs: bundle.logs }), bundle)
    }
    this.waiting.clear()
  }
}
