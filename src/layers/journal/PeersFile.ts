/** The peers that a node had at its last clean stop. The file is only a hint, so a damaged one counts as empty. */
import { Effect, Option, Schema } from "effect"
import type { RecentPeer } from "../../core/sync/RecentPeers.ts"
import { Name, PeerId } from "../../protocol/Ids.ts"
import { appendSynced, type Disk } from "./Disk.ts"

const fileName = "peers"

const decode = Schema.decodeOption(
  Schema.parseJson(Schema.Array(Schema.Struct({ peerId: PeerId, name: Name, hasLeft: Schema.Boolean })))
)

/** `flush` writes the list that was last given to `keep`. */
export const open = Effect.fnUntraced(function*(disk: Disk) {
  const text = new TextDecoder().decode(yield* disk.read(fileName))
  const found: ReadonlyArray<RecentPeer> = Option.getOrElse(decode(text), () => [])
  let kept = found
  const flush: Effect.Effect<void> = Effect.suspend(() => {
    const next = JSON.stringify(kept)
    if (next === JSON.stringify(found)) return Effect.void
    return Effect.ignore(
      Effect.zipRight(disk.remove(fileName), appendSynced(disk, fileName, new TextEncoder().encode(next)))
    )
  })
  return { found, flush, keep: (peers: ReadonlyArray<RecentPeer>): void => void (kept = peers) }
})
