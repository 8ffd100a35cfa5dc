/** One conversation's incoming queue, bounded in total and per peer. A fiber takes from it, or a listener is called. */
import { Chunk, Effect, type Mailbox, Option } from "effect"
import type { Conversation } from "../../../protocol/Conversation.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Envelope, Offered } from "../../../services/MessageQueues.ts"

export type Inboxes = Readonly<Record<Conversation, Inbox>>

interface Load {
  messages: number
  bytes: number
}

export class Inbox {
  private listener: ((all: ReadonlyArray<Envelope>) => void) | null = null
  private diverted: Array<Envelope> | null = null
  private readonly loads = new Map<PeerId, Load>()

  constructor(
    private readonly waiting: Mailbox.Mailbox<Envelope>,
    private readonly bounds: Readonly<Record<"messages" | "messagesPerPeer" | "bytesPerPeer", number>>,
    private readonly full: Offered
  ) {}

  /** Waits for at least one message, and takes all of them in order. Only one fiber may take. */
  readonly take = Effect.map(Effect.suspend(() => this.waiting.takeAll), ([all]) => this.taken(all))

  /** Takes all queued messages without waiting. */
  readonly drain = Effect.map(Effect.suspend(() => this.waiting.clear), (all) => this.taken(all))

  /** From now on, keeps the messages for `listener` instead of `take`. */
  private readonly divert = Effect.suspend(() => {
    this.diverted ??= []
    return Effect.map(this.drain, (earlier) => this.diverted = [...earlier, ...this.diverted!])
  })

  /** See `Queues.listen`. */
  listen(handle: (all: ReadonlyArray<Envelope>) => void): Effect.Effect<never> {
    const listening = Effect.async<never>((resume) => {
      this.listener = (all) => {
        try {
          handle(all)
        } catch (thrown) {
          this.listener = null
          resume(Effect.die(thrown))
        }
      }
      this.deliver()
      return Effect.sync(() => this.listener = null)
    })
    return Effect.zipRight(this.divert, listening)
  }

  get size(): number {
    return this.diverted?.length ?? Option.getOrElse(this.waiting.unsafeSize(), () => 0)
  }

  /** A peer with nothing queued may always add one message, whatever its size. */
  admit(envelope: Envelope, bytes: number): Offered {
    const { bytesPerPeer, messagesPerPeer } = this.bounds
    let load = this.loads.get(envelope.from)
    const isOver = load !== undefined && (load.messages >= messagesPerPeer || load.bytes + bytes > bytesPerPeer)
    if (isOver || !this.offer(envelope)) return this.full
    if (load === undefined) {
      load = { messages: 0, bytes: 0 }
      this.loads.set(envelope.from, load)
    }
    load.messages += 1
    load.bytes += bytes
    return "accepted"
  }

  deliver(): void {
    if (this.listener === null || this.size === 0) return
    this.loads.clear()
    this.listener(this.diverted!.splice(0))
  }

  private offer(envelope: Envelope): boolean {
    if (this.diverted === null) return this.waiting.unsafeOffer(envelope)
    return this.size < this.bounds.messages && this.diverted.push(envelope) > 0
  }

  private taken(all: Chunk.Chunk<Envelope>): ReadonlyArray<Envelope> {
    this.loads.clear()
    return Chunk.toReadonlyArray(all)
  }
}
