/** Moves files between a host and one peer, many in each request. */
import { Effect } from "effect"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { filesPerBatchMax } from "../../../protocol/Sleeper.ts"
import type { Failed } from "./Calls.ts"
import type { Parts } from "./Parts.ts"
import type { SleepStore } from "./SleepStore.ts"

/** Events share the link, and wait behind a batch. A larger file travels alone. */
const batchBytesMax = 256 * 1024
/** Two of the largest files fit into a link's queue. */
const sizeMin = 2
/** A sync gives up on a silent peer, so batches shrink if the disk or the link is slow. */
const batchWithinMs = 250

export const writesAtOnce = { concurrency: 16, discard: true } as const

type Files = ReadonlyArray<Uint8Array | null>

/** The files of as many of the first rooms as fit into a batch. Null stands for one that is missing or damaged. */
export const read = Effect.fnUntraced(function*(stored: SleepStore, rooms: ReadonlyArray<RoomId>) {
  const files: Array<Uint8Array | null> = []
  for (let bytes = 0; files.length < rooms.length && bytes < batchBytesMax;) {
    const file = (yield* stored.read(rooms[files.length]!))?.bytes ?? null
    bytes += file?.length ?? 0
    if (files.length === 0 || bytes <= batchBytesMax) files.push(file)
  }
  return files
})

export class Batches {
  size = sizeMin

  constructor(private readonly parts: Parts, private readonly peer: PeerId, private readonly reign: ReignRef) {}

  /** Calls `move` until no room is left. It returns how many of the first rooms of its batch it has moved. */
  each(
    rooms: ReadonlyArray<RoomId>,
    move: (batch: ReadonlyArray<RoomId>) => Effect.Effect<number, Failed>
  ): Effect.Effect<void, Failed> {
    const { nowMs } = this.parts.context
    return Effect.gen(this, function*() {
      for (let done = 0; done < rooms.length;) {
        const { size } = this
        const beganMs = nowMs()
        this.size = sizeMin
        const moved = yield* move(rooms.slice(done, done + size))
        done += moved
        const next = nowMs() - beganMs > batchWithinMs ? size >> 1 : Math.max(size, 2 * moved)
        this.size = Math.max(sizeMin, Math.min(filesPerBatchMax, next))
      }
    })
  }

  /** The peer's files of the first rooms. */
  get(rooms: ReadonlyArray<RoomId>): Effect.Effect<Files, Failed> {
    const { parts: { calls }, peer, reign } = this
    return Effect.map(calls.call(peer, reign, { _tag: "get-all", rooms }), ({ files }) => files.slice(0, rooms.length))
  }

  /** Sends the files of the first rooms, and returns the number of those rooms. */
  put(rooms: ReadonlyArray<RoomId>, left: number): Effect.Effect<number, Failed> {
    const { parts: { calls, context, stored }, peer, reign } = this
    return Effect.flatMap(read(stored, rooms), (found) => {
      // A follower's clients see the end of a room in its log.
      const files = found.flatMap((file, at) =>
        file === null ? [] : { file, evicts: context.store.get(rooms[at]!)?.state.ended !== true }
      )
      return Effect.as(calls.call(peer, reign, { _tag: "put-all", files, left }), found.length)
    })
  }
}
