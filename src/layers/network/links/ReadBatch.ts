/**
 * Collects the bytes that a node's sockets receive in one turn of the event loop, and has their messages handled together
 * at the end of that turn. The busier the node is, the more messages share a time limit, a reply and a pass over the views.
 */
import type { LinkEnd } from "./Link.ts"

type Receiver = NonNullable<LinkEnd["batching"]>

export class ReadBatch {
  /** At most one chunk for each link, so that a batch cannot overflow a peer's quota. */
  private chunks = new Map<Receiver, Uint8Array>()

  add(link: Receiver, chunk: Uint8Array): void {
    if (this.chunks.has(link)) this.flush()
    if (this.chunks.size === 0) setImmediate(this.flush)
    this.chunks.set(link, chunk)
  }

  /** Call it before reporting the end of a connection, which must not overtake its last bytes. */
  readonly flush = (): void => {
    const { chunks } = this
    this.chunks = new Map()
    chunks.forEach((chunk, link) => link.enqueue(chunk))
    chunks.keys().next().value?.deliver()
  }
}
