/** The players who are loading their page from this node. It asks the host to keep their seats until they are back. */
import { Effect, Scope, Stream } from "effect"
import { pageLoadMs } from "../../core/host/sequencer/PageLoads.ts"
import { hashToken } from "../../core/room/SeatTokens.ts"
import type { RoomId, SeatToken } from "../../protocol/Ids.ts"
import { background } from "../../services/node/Supervisor.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import { keyOf } from "./RoomNotices.ts"

/** A host that is changing or pausing drops requests. */
const repeatMs = 250
/** The page that is being replaced closes within this time. If the seat is not vacant by then, nothing is loading. */
const closesWithinMs = 10_000
const playersMax = 1_024

export class LoadingPlayers {
  /** The latest request for each seat, by `keyOf`. */
  private readonly pending = new Map<string, object>()

  constructor(
    private readonly replica: Pick<Rooms, "now" | "shown">,
    private readonly server: Pick<RequestTarget, "submit">,
    private readonly scope: Scope.Scope
  ) {}

  readonly hold = (room: RoomId, token: SeatToken): Effect.Effect<void> =>
    Effect.suspend(() => {
      const { pending, replica, server } = this
      const tokenHash = hashToken(token)
      const key = keyOf(room, tokenHash)
      if (pending.size >= playersMax) return Effect.void
      const request = {}
      pending.set(key, request)
      const repeats = Effect.gen(function*() {
        let wasAway = false
        for (let waitedMs = 0; waitedMs < pageLoadMs && pending.get(key) === request; waitedMs += repeatMs) {
          const record = replica.now(room)?.seats.find((one) =>
            one.tokenHash === tokenHash || one.aliases?.includes(tokenHash)
          )
          if (record?.awaySince != null) {
            wasAway = true
            yield* server.submit((reign) => ({ _tag: "quit-seat", reign, room, seat: record.seat, for: "load" }))
          } else if (wasAway || waitedMs >= closesWithinMs) break
          yield* Effect.sleep(repeatMs)
        }
        if (pending.get(key) === request) pending.delete(key)
      })
      // A gateway follows a room only while somebody watches it.
      const watching = Effect.zipRight(Stream.runDrain(replica.shown(room)), Effect.never)
      const both = Effect.interruptible(Effect.raceFirst(repeats, watching))
      return Effect.asVoid(Scope.extend(background("held seat", both), this.scope))
    })

  /** The page has asked for its seat. */
  arrived(room: RoomId, token: SeatToken): void {
    if (this.pending.size > 0) this.pending.delete(keyOf(room, hashToken(token)))
  }
}
