/** A dev node's end of the channel to its dev server. */
import { Effect, Queue, Schema } from "effect"
import { type Report, type ReportOf, Request } from "../../../protocol/DevChannel.ts"

const heartbeatEveryMs = 250

/** If the channel has closed, this process is about to exit. */
export const report = (message: Report, onSent: () => void = () => {}): void =>
  void process.send!(message, undefined, undefined, onSent)

/** Completes once the message has left this process, which may then get stuck or exit. */
export const deliver = (message: Report): Effect.Effect<void> =>
  Effect.async((resume) => report(message, () => resume(Effect.void)))

/** Starts the heartbeats and returns the requests, of which the dev server sends one at a time. */
export const open = (rooms: () => ReportOf<"heartbeat">["rooms"]): Effect.Effect<Queue.Dequeue<Request>> =>
  Effect.tap(Queue.bounded<Request>(16), (requests) => {
    process.on("message", (message) => requests.unsafeOffer(Schema.decodeUnknownSync(Request)(message)))
    process.channel!.unref()
    const beat = (): void => report({ _tag: "heartbeat", rooms: rooms() })
    beat()
    setInterval(beat, heartbeatEveryMs).unref()
  })
