/** A position in a replay. It holds the chunk around that position, and fetches the next one ahead of time. */
import { decodeFrames, type ReplayFrame } from "../../../core/storage/replays/ReplayFrames.ts"
import type { ReplayChunk } from "../../../protocol/MatchReplay.ts"
import { ClientError } from "../ClientError.ts"

export type Place = { readonly tick: number } | { readonly seq: number }

export interface Chunk extends Pick<ReplayChunk, "isFirst" | "next"> {
  readonly frames: ReadonlyArray<ReplayFrame>
}

export const chunkOf = ({ frames, isFirst, next }: ReplayChunk): Chunk => {
  try {
    return { frames: decodeFrames(frames), isFirst, next }
  } catch {
    throw new ClientError("refused", "This replay is damaged.")
  }
}

const lastUpTo = ({ frames }: Chunk, place: Place): number =>
  frames.findLastIndex(({ seq, tick }) => "tick" in place ? tick <= place.tick : seq <= place.seq)

const holds = (chunk: Chunk, place: Place): boolean => {
  const { isFirst, next } = chunk
  const isBeforeNext = next === null || ("tick" in place ? place.tick < next.tick : place.seq < next.seq)
  return isBeforeNext && (isFirst || lastUpTo(chunk, place) >= 0)
}

export class Reel {
  private index = 0
  private following: Chunk | null = null
  private fetching: { readonly after: Chunk; readonly done: Promise<void> } | null = null
  /** Counts the calls of `moveTo`, of which only the latest takes effect. */
  private moves = 0
  private moving: Promise<unknown> = Promise.resolve()

  constructor(private chunk: Chunk, private readonly fetch: (place: Place) => Promise<Chunk>) {}

  get frame(): ReplayFrame {
    return this.chunk.frames[this.index]!
  }

  /** Null at the end, and while the next chunk has yet to arrive. */
  get next(): ReplayFrame | null {
    return this.chunk.frames[this.index + 1] ?? this.following?.frames[0] ?? null
  }

  /** Null only at the end. */
  get nextTick(): number | null {
    return (this.next ?? this.chunk.next)?.tick ?? null
  }

  /** Goes to `next`, which must be there. */
  advance(): void {
    if (++this.index === this.chunk.frames.length) this.enter(this.following!, 0)
  }

  /** Resolves once the next chunk is there, if the replay has one. */
  prefetch(): Promise<void> {
    const { chunk } = this
    if (chunk.next === null || this.following !== null) return Promise.resolve()
    if (this.fetching?.after === chunk) return this.fetching.done
    const done = this.fetch({ seq: chunk.next.seq }).then((following) => {
      if (this.chunk === chunk) this.following = following
    }).finally(() => {
      if (this.fetching?.done === done) this.fetching = null
    })
    this.fetching = { after: chunk, done }
    return done
  }

  /** Goes to the last frame up to this place. Returns false if a later call has replaced this one, which then fetches nothing. */
  async moveTo(place: Place): Promise<boolean> {
    const move = ++this.moves
    await this.moving
    if (move !== this.moves) return false
    let chunk = [this.chunk, this.following].find((one) => one !== null && holds(one, place))
    if (chunk == null) {
      const fetched = this.fetch(place)
      this.moving = fetched.catch(() => {})
      chunk = await fetched
    }
    if (move === this.moves) this.enter(chunk, Math.max(0, lastUpTo(chunk, place)))
    return move === this.moves
  }

  private enter(chunk: Chunk, index: number): void {
    if (chunk !== this.chunk) this.following = null
    this.chunk = chunk
    this.index = index
  }
}
