/** `Stream.merge` races new fibers for every chunk, which is too expensive for a stream that polls all the time. */
import { Effect, Mailbox, Stream } from "effect"
import { background } from "../../../services/node/Supervisor.ts"

export type Producer<A> = (emit: (items: Iterable<A>) => Effect.Effect<unknown>) => Effect.Effect<unknown>

/** Producers wait while this many items are unread. */
const capacity = 256

/** Runs the producers concurrently while the stream is being read. It ends when they have all ended. */
export const toStream = <A>(producers: ReadonlyArray<Producer<A>>): Stream.Stream<A> =>
  Stream.unwrapScoped(Effect.gen(function*() {
    const mailbox = yield* Mailbox.make<A>(capacity)
    const all = Effect.forEach(producers, (produce) => produce((items) => mailbox.offerAll(items)), {
      concurrency: "unbounded"
    })
    yield* background("stream producers", Effect.interruptible(Mailbox.into(all, mailbox)))
    return Mailbox.toStream(mailbox)
  }))

export const fromStream = <A>(stream: Stream.Stream<A>): Producer<A> => (emit) => Stream.runForEachChunk(stream, emit)
