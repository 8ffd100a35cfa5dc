/** Lets one fiber at a time change what a host orders: an event must be sent before the next one is numbered. */
import { Effect } from "effect"

export class HostLock {
  private readonly permit = Effect.unsafeMakeSemaphore(1).withPermits(1)
  private isHeld = false

  /** `onTaken` runs whenever a fiber takes the lock. */
  constructor(private readonly onTaken: () => void) {}

  readonly run = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
    this.permit(Effect.ensuring(
      Effect.suspend(() => {
        this.isHeld = true
        this.onTaken()
        return effect
      }),
      this.release
    ))

  /** While it is free, synchronous work need not take it. That would cost as much as the ticks of several rooms. */
  get isFree(): boolean {
    return !this.isHeld
  }

  private readonly release = Effect.sync(() => void (this.isHeld = false))
}
