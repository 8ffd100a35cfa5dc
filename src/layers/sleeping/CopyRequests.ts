/** A peer's side of `Copying`. */
import { Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../protocol/Reign.ts"
import type { Reply, Request } from "../../protocol/Sleeper.ts"
import type { ElectionService } from "../../services/Election.ts"
import type { Failed } from "./Calls.ts"
import { dropAwakeCopy, type Parts, received } from "./Parts.ts"

/** A host has at most two requests open, but repeats them if this node's disk hangs. */
const openMax = 16

/** Returns a function that starts to answer a request. */
export const make = (parts: Parts, election: ElectionService) => {
  const { alone, calls, isStored, known, run, stored } = parts
  const isCurrent = (reign: ReignRef): boolean => equals(election.now().reign, reign)
  let open = 0

  const answer = Effect.fnUntraced(function*(reign: ReignRef, request: Request): Effect.fn.Return<Reply, Failed> {
    switch (request._tag) {
      case "hashes":
        if (request.isStored) yield* known.remember(reign.host)
        return { _tag: "hashes", hashes: stored.index.hashes, isStored }
      case "list":
        return { _tag: "list", marks: stored.index.list(request.bucket, request.after) }
      case "get":
        return { _tag: "get", file: (yield* stored.read(request.room))?.bytes ?? null }
      case "put": {
        const file = yield* received(request.file)
        yield* stored.keep(file)
        // A newer host may have been told that the room is awake here, and be about to fetch it.
        if (request.evicts) yield* alone(Effect.sync(() => isCurrent(reign) && dropAwakeCopy(parts, file, reign)))
        return { _tag: "put" }
      }
    }
  })

  return (from: PeerId, reign: ReignRef, id: number, request: Request): void => {
    if (from !== reign.host || !isCurrent(reign) || open >= openMax) return
    open++
    run(
      answer(reign, request).pipe(
        Effect.catchAll(({ detail }) => Effect.succeed<Reply>({ _tag: "failed", detail: detail.slice(0, 1_000) })),
        Effect.flatMap((reply) => calls.send(from, reign, { _tag: "reply", id, reply })),
        Effect.ensuring(Effect.sync(() => open--))
      )
    )
  }
}
