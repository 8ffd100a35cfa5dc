/** Reports the rooms that a gateway's version of the game cannot show. */
import { Deferred, Effect, FiberId } from "effect"
import type { RoomState } from "../../core/room/Room.ts"
import { SeatError } from "../../services/clients/GameClient.ts"
import type { PlacementError } from "../../services/cluster/RoomPlacement.ts"
import type { Attached } from "./AttachedRooms.ts"

const outdated = (): SeatError => new SeatError({ reason: "outdated" })

/** A refusal is not remembered, because a repaired migration can open the room at the next attempt. */
export class BarredRooms {
  private readonly waiting = new WeakMap<Attached, Deferred.Deferred<SeatError>>()

  /** `state` is the room's latest, if any. */
  await(attached: Attached, state: RoomState | null): Effect.Effect<SeatError> {
    if (state?.sealed !== undefined) return Effect.succeed(outdated())
    const next = this.waiting.get(attached) ?? Deferred.unsafeMake<SeatError>(FiberId.none)
    this.waiting.set(attached, next)
    return Deferred.await(next)
  }

  /** Call it after the state has been published. */
  shown(attached: Attached, { sealed }: RoomState): void {
    if (sealed !== undefined) this.bar(attached, outdated())
  }

  refused(attached: Attached, { detail, reason }: PlacementError): void {
    if (reason === "outdated") this.bar(attached, outdated())
    else if (reason === "migration") this.bar(attached, new SeatError({ reason, explanation: detail }))
  }

  private bar(attached: Attached, error: SeatError): void {
    const next = this.waiting.get(attached)
    this.waiting.delete(attached)
    if (next !== undefined) Deferred.unsafeDone(next, Effect.succeed(error))
  }
}
