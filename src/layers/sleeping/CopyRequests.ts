/** A peer's side of `Copying`. */
import { Effect } from "effect"
import { mainRoom, type PeerId } from "../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../protocol/Reign.ts"
import type { Put, Reply, Request } from "../../protocol/Sleeper.ts"
import type { ElectionService } from "../../services/Election.ts"
import * as Batches from "./Batches.ts"
import type { Failed } from "./Calls.ts"
import type { CopyProgress } from "./CopyProgress.ts"
import { dropAwakeCopy, type Parts, received } from "./Parts.ts"

/** A host has at most two requests open, but repeats them if this node's disk hangs. */
const openMax = 16

/** Returns a function that starts to answer a request. */
export const make = (parts: Parts, election: ElectionService, progress: CopyProgress) => {
  const { alone, calls, context, isStored, known, run, stored } = parts
  const isCurrent = (reign: ReignRef): boolean => equals(election.now().reign, reign)

  const put = Effect.fnUntraced(function*(reign: ReignRef, { evicts, file: bytes }: Put) {
    const file = yield* received(bytes)
    yield* stored.keep(file)
    // A newer host may have been told that the room is awake here, and be about to fetch it.
    if (evicts) yield* alone(Effect.sync(() => isCurrent(reign) && dropAwakeCopy(parts, file, reign)))
  })

  const answer = Effect.fnUntraced(function*(reign: ReignRef, request: Request): Effect.fn.Return<Reply, Failed> {
    const copied = (rooms: number): Effect.Effect<void> =>
      progress.advance(rooms, "left" in request ? Math.max(0, request.left - rooms) : null)
    yield* copied(0)
    switch (request._tag) {
      case "hashes":
        progress.begin(reign.host, context.store.get(mainRoom)?.state.seq)
        if (request.isStored) yield* known.remember(reign.host)
        return { _tag: "hashes", hashes: stored.index.hashes, isStored, takesBatches: true }
      case "list": {
        const { after, bucket, withDamaged = false } = request
        return { _tag: "list", marks: stored.index.marks(bucket, after, withDamaged && stored.isWhole) }
      }
      case "get-all": {
        const files = yield* Batches.read(stored, request.rooms)
        yield* copied(files.length)
        return { _tag: "get-all", files }
      }
      case "put-all": {
        const { files } = request
        yield* Effect.forEach(files, (one) => put(reign, one), Batches.writesAtOnce)
        yield* copied(files.length)
        return { _tag: "put-all" }
      }
    }
  })

  return (from: PeerId, reign: ReignRef, id: number, request: Request): void => {
    if (from !== reign.host || !isCurrent(reign) || progress.open >= openMax) return
    progress.open++
    run(
      answer(reign, request).pipe(
        Effect.catchAll(({ detail }) => Effect.succeed<Reply>({ _tag: "failed", detail: detail.slice(0, 1_000) })),
        Effect.flatMap((reply) => calls.send(from, reign, { _tag: "reply", id, reply })),
        Effect.ensuring(Effect.sync(() => progress.open--))
      )
    )
  }
}
