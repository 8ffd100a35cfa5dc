/** Carries the messages of `TabLinks.channel` as notices. */
import { Effect, type Schema, type Scope } from "effect"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { Notice } from "../../protocol/Shards.ts"
import type { Channel } from "./TabLinks.ts"

export class Channels {
  private readonly receivers = new Map<string, (from: PeerId, body: Uint8Array) => boolean>()

  constructor(private readonly send: (to: PeerId, notice: Notice) => boolean) {}

  readonly open = <A, I>(
    name: string,
    schema: Schema.Schema<A, I>,
    receive: (from: PeerId, message: A) => void
  ): Effect.Effect<Channel<A>, never, Scope.Scope> => {
    const read = bodyReader(schema)
    const listen = Effect.sync(() => {
      if (this.receivers.has(name)) throw new Error(`The channel "${name}" is already open.`)
      this.receivers.set(name, (from, body) => {
        const message = read(body)
        if (message !== null) receive(from, message)
        return message !== null
      })
      return this.sender<A>(name)
    })
    return Effect.acquireRelease(listen, () => Effect.sync(() => this.receivers.delete(name)))
  }

  sender<A>(channel: string): Channel<A> {
    const noticeOf = (message: A): Notice => ({ _tag: "notice", channel, body: encodeBody(message, "msgpack") })
    return {
      send: (to, message) => this.send(to, noticeOf(message)),
      broadcast: (to, message) => {
        let notice: Notice | undefined
        for (const peerId of to) this.send(peerId, notice ??= noticeOf(message))
      }
    }
  }

  /** Returns false if the message is invalid. */
  receive(from: PeerId, { body, channel }: Notice): boolean {
    return this.receivers.get(channel)?.(from, body) ?? true
  }
}
