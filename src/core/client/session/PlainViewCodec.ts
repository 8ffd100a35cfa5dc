/** The codec of a game's views where no rules extrapolate them. `ViewCodec.ts` compiles it, or else a description does. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { OwnView, SharedView, sharedViewOf } from "../../../protocol/View.ts"
import type { BitWriter } from "../../data/codec/Bits.ts"
import type { Codec } from "../../data/codec/Compiler.ts"
import { hash } from "../../data/StateHash.ts"

/** The parts of a game that the view codec needs. */
export interface Viewed extends NonNullable<Parameters<typeof sharedViewOf>[0]> {
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own view type
  readonly ahead?: (view: any) => unknown
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own view type
  readonly predict?: (view: any, seat: SeatId, inputs: ReadonlyArray<never>) => unknown
}

/** The part of a view codec that reads views. */
export interface ViewReader extends Codec<SharedView> {
  /** The codec of each client's own part. Set only for a game with secrets. */
  readonly own?: Codec<OwnView | null>
  /** Set only for a game with `prediction`. */
  readonly predicted?: {
    /** A codec works best for one room, because it remembers the last state and the size of its difference. */
    readonly forRoom: () => ViewCodec
    /** Writes a delta that the client can read without running `step`. */
    readonly writeDifference: (out: BitWriter, view: SharedView, base: SharedView) => boolean
  }
}

export interface ViewCodec extends ViewReader {
  /** The schemas that views must match exactly. Set only for a game with secrets. */
  readonly schemas?: Pick<Viewed, "Event" | "PrivateView" | "View">
  /** Whether the encoded view includes all seats' acks. Otherwise each client gets its own separately. */
  readonly tellsAcks: boolean
  /** Extrapolates a view by one tick, assuming no new inputs. Null if the game cannot. Throws if the game does. */
  readonly next: ((view: SharedView) => SharedView) | null
  /**
   * Returns a `write` for successive views against one base that extrapolates each tick only once. The writer returns
   * false if the view matches the extrapolation. With `onlyIfNews`, what it has written is then incomplete.
   */
  readonly writerFrom: (base: SharedView) => (out: BitWriter, view: SharedView, onlyIfNews?: boolean) => boolean
}

export const withoutForesight = (codec: Codec<SharedView>, { ordering }: Pick<Viewed, "ordering">): ViewCodec => ({
  ...codec,
  tellsAcks: ordering === "committed",
  next: null,
  writerFrom: (base) => (out, view) => codec.write(out, view, base)
})

/** For a game with secrets. */
export const withOwnViews = (shared: ViewCodec, own: Codec<OwnView | null>): ViewCodec => ({
  ...shared,
  own,
  hash: hash([shared.hash, own.hash])
})
