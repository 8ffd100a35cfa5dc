/** Repeats a player's request to leave until the log shows it, because a host that is changing or pausing drops requests. */
import { Effect, Scope, Stream } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Replica } from "../../services/host/Replica.ts"
import { errand } from "../../services/node/Organs.ts"

const everyMs = 500
const withinMs = 30_000

interface Departure {
  readonly room: RoomId
  readonly request: Effect.Effect<void>
  readonly isSeated: () => boolean
}

export class Leaving {
  private readonly pending = new Map<string, Departure>()

  constructor(private readonly replica: Pick<Replica["Type"], "shown">, private readonly scope: Scope.Scope) {}

  begin(key: string, departure: Departure): Effect.Effect<void> {
    const [{ isSeated, request, room }, { pending }] = [departure, this]
    pending.set(key, departure)
    const repeats = Effect.gen(function*() {
      for (let waitedMs = 0; waitedMs < withinMs; waitedMs += everyMs) {
        yield* Effect.sleep(everyMs)
        if (pending.get(key) !== departure || !isSeated()) break
        yield* request
      }
      if (pending.get(key) === departure) pending.delete(key)
    })
    // A gateway follows a room only while somebody watches it.
    const watching = Effect.zipRight(Stream.runDrain(this.replica.shown(room)), Effect.never)
    const both = Effect.interruptible(Effect.raceFirst(repeats, watching))
    return Effect.zipRight(request, Scope.extend(errand("repeated leave", both), this.scope))
  }

  /** The player has asked for the seat again. */
  cancel(key: string): void {
    this.pending.delete(key)
  }
}
