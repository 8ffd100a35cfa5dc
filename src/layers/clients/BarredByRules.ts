/** Refuses the players of a stranded room, and this node's own programs once a newer version is in force. */
import { Effect } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import { type ClusterView, SeatError } from "../../services/clients/GameClient.ts"
import type * as Complete from "../../services/node/Complete.ts"
import type { Rooms } from "./RoomAccess.ts"

/** A new host may be about to convert the room, and remote clients are sent to another node first. */
const refuseAfterMs = 900

interface Waiter {
  readonly room: RoomId
  readonly refuse: (error: SeatError) => void
  sinceMs: number | null
}

export class BarredByRules {
  private readonly waiters = new Set<Waiter>()

  constructor(private readonly replica: Complete.Replica & Pick<Rooms, "barred">) {}

  readonly barred = (room: RoomId): Effect.Effect<SeatError> => {
    const own = Effect.async<SeatError>((resume) => {
      const waiter: Waiter = { room, sinceMs: null, refuse: (error) => resume(Effect.succeed(error)) }
      this.waiters.add(waiter)
      return Effect.sync(() => this.waiters.delete(waiter))
    })
    return this.replica.barred === undefined ? own : Effect.raceFirst(this.replica.barred(room), own)
  }

  /** Call it with each new view. */
  look({ deploy, host }: ClusterView, nowMs: number): void {
    const isOutdated = deploy?.inForce !== undefined && deploy.inForce > deploy.version
    const update = host === null ? undefined : this.replica.update()
    for (const waiter of this.waiters) {
      const explanation = update?.problemOf(waiter.room) ?? null
      waiter.sinceMs = isOutdated || explanation !== null ? waiter.sinceMs ?? nowMs : null
      if (Math.abs(nowMs - (waiter.sinceMs ?? nowMs)) < refuseAfterMs) continue
      this.waiters.delete(waiter)
      waiter.refuse(new SeatError(explanation === null ? { reason: "outdated" } : { reason: "migration", explanation }))
    }
  }
}
