/** The numbers that a held seat gets, until it is lost. A stream of them costs several fibers, so it runs only on request. */
import { Deferred, Effect, FiberId, Mailbox, Stream } from "effect"
import type { SeatId } from "../../protocol/Ids.ts"
import type { HeldSeat, SeatError } from "../../services/clients/GameClient.ts"
import { background } from "../../services/node/Supervisor.ts"

type Listener = (seat: SeatId) => void

export class SeatNumbers {
  private latest: SeatId | null = null
  private listeners: ReadonlyArray<Listener> = []
  private readonly loss = Deferred.unsafeMake<never, SeatError>(FiberId.none)

  /** Fails when the seat is lost. */
  get lost(): Effect.Effect<never, SeatError> {
    return Deferred.await(this.loss)
  }

  publish(seat: SeatId): void {
    this.latest = seat
    for (const listener of this.listeners) listener(seat)
  }

  fail(error: SeatError): void {
    Deferred.unsafeDone(this.loss, Effect.fail(error))
  }

  /** See `HeldSeat.seats`. */
  readonly stream: HeldSeat["seats"] = Stream.unwrapScoped(
    Effect.flatMap(Mailbox.make<SeatId, SeatError>(), (mailbox) => {
      const forwarding = Mailbox.into(this.listen((seat) => mailbox.unsafeOffer(seat)), mailbox)
      return Effect.as(background("seat numbers", Effect.interruptible(forwarding)), Mailbox.toStream(mailbox))
    })
  )

  listen(listener: Listener): Effect.Effect<never, SeatError> {
    return Effect.acquireUseRelease(
      Effect.sync(() => {
        this.listeners = [...this.listeners, listener]
        if (this.latest !== null) listener(this.latest)
      }),
      () => this.lost,
      () => Effect.sync(() => void (this.listeners = this.listeners.filter((one) => one !== listener)))
    )
  }
}
