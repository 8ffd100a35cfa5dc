/** Publishes from plain callbacks to any number of streams and watchers, each with its own bounded queue. */
import { Cause, Effect, Exit, Mailbox, type Scope, Stream } from "effect"
import { background } from "../../../services/node/Supervisor.ts"

type Observer<A> = ((item: A) => Effect.Effect<unknown>) & { readonly listener?: (item: A) => void }

/**
 * An observer for `watch` that only takes notes. It is called during `publish`, so it must not call back into the
 * publisher. That saves waking a fiber, and a failover would wake dozens.
 */
export const inline = <A>(listener: (item: A) => void): Observer<A> =>
  Object.assign((item: A) => Effect.sync(() => listener(item)), { listener })

export class Subscribers<A> {
  private readonly mailboxes = new Set<Mailbox.Mailbox<A>>()
  private readonly listeners = new Set<(item: A) => void>()
  private ended = false

  /**
   * `name` identifies the topic in error messages. `capacity` is the buffer size per subscriber. A subscriber that
   * falls further behind either loses the oldest items (`sliding`) or dies with a defect (`dying`).
   */
  constructor(
    private readonly name: string,
    private readonly capacity: number,
    private readonly lag: "sliding" | "dying"
  ) {}

  publish(item: A): void {
    for (const listener of this.listeners) listener(item)
    if (this.mailboxes.size === 0) return
    for (const mailbox of this.mailboxes) {
      if (mailbox.unsafeOffer(item) || this.lag === "sliding") continue
      this.mailboxes.delete(mailbox)
      mailbox.unsafeDone(Exit.die(new Cause.ExceededCapacityException("a subscriber has fallen too far behind")))
    }
  }

  /** A stream of the items that `first` returns on subscription, followed by everything published after that. */
  stream(first: () => Iterable<A>): Stream.Stream<A> {
    return Stream.unwrapScoped(Effect.map(this.subscribe(first), Mailbox.toStream))
  }

  /** Runs `observer` on the same items as `stream`, in a fiber that ends with the scope. */
  watch(first: () => Iterable<A>, observer: Observer<A>): Effect.Effect<void, never, Scope.Scope> {
    if (observer.listener !== undefined) return this.listen(first, observer.listener)
    return Effect.gen(this, function*() {
      const mailbox = yield* this.subscribe(first)
      yield* background(
        `watcher of ${this.name}`,
        Effect.gen(function*() {
          while (true) {
            const [items, done] = yield* mailbox.takeAll
            for (const item of items) yield* observer(item)
            if (done) return
          }
        })
      )
    })
  }

  /** Calls `listener` synchronously with the same items as `stream`, until the scope closes. */
  listen(first: () => Iterable<A>, listener: (item: A) => void): Effect.Effect<void, never, Scope.Scope> {
    return Effect.acquireRelease(
      Effect.sync(() => {
        for (const item of first()) listener(item)
        this.listeners.add(listener)
      }),
      () => Effect.sync(() => this.listeners.delete(listener))
    )
  }

  private subscribe(first: () => Iterable<A>): Effect.Effect<Mailbox.Mailbox<A>, never, Scope.Scope> {
    return Effect.gen(this, function*() {
      const strategy = this.lag === "sliding" ? "sliding" : "dropping"
      const mailbox = yield* Mailbox.make<A>({ capacity: this.capacity, strategy })
      return yield* Effect.acquireRelease(
        Effect.sync(() => {
          for (const item of first()) mailbox.unsafeOffer(item)
          if (this.ended) mailbox.unsafeDone(Exit.void)
          else this.mailboxes.add(mailbox)
          return mailbox
        }),
        () => Effect.sync(() => this.mailboxes.delete(mailbox))
      )
    })
  }

  /** Ends all streams once they have taken their buffered items. */
  end(): void {
    this.ended = true
    for (const mailbox of this.mailboxes) mailbox.unsafeDone(Exit.void)
    this.mailboxes.clear()
  }
}
