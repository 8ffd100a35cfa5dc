/**
 * Rooms' views as bits: by what was to be expected so many ticks after a base, which both ends compute. So a view that is as the rules
 * let one expect takes one byte, or need not be sent at all.
 */
import type { SeatId } from "../../protocol/Ids.ts"
import { gameViewOf, type SharedView, sharedViewOf } from "../../protocol/View.ts"
import { BitWriter, readAll, Unreadable } from "../codec/Bits.ts"
import { type Codec, compile } from "../codec/Codec.ts"
import { hash } from "../StateHash.ts"

/** What of a game counts here. */
export interface Viewed extends NonNullable<Parameters<typeof sharedViewOf>[0]> {
  // oxlint-disable-next-line typescript/no-explicit-any -- a game's views are its own
  readonly ahead?: (view: any) => unknown
  // oxlint-disable-next-line typescript/no-explicit-any -- a game's views are its own
  readonly predict?: (view: any, seat: SeatId, inputs: ReadonlyArray<never>) => unknown
}

export interface ViewCodec extends Codec<SharedView> {
  /** Whether the bits tell of all players' inputs. Otherwise each screen is told of its own player's apart. */
  readonly tellsAcks: boolean
  /** The view one tick later if nobody does anything new; null where the game does not say. It throws what the game throws. */
  readonly next: ((view: SharedView) => SharedView) | null
  /**
   * Writes one view after the other by the same base, as `write` does, and foresees no tick twice. False: the view is as was to be
   * expected.
   */
  readonly writerFrom: (base: SharedView) => (out: BitWriter, view: SharedView) => boolean
}

/** A change says in so many bits how many ticks after its base it is. */
const ticksBits = 6
/** Once in so many ticks a change ends with a checksum of the game's view. */
const checkEveryTicks = 64
const checkBits = 16

type Ahead = (before: SharedView) => unknown

const aheadOf = ({ ahead, ordering, predict }: Viewed): Ahead | null => {
  // There each view is somebody's act.
  if (ordering === "committed") return null
  if (ahead !== undefined) return ({ game }) => ahead(game)
  return predict === undefined ?
    null :
    ({ game, seats }) =>
      Object.keys(seats).reduce((view: unknown, seat) => predict(view, Number(seat) as SeatId, []), game)
}

/** 0 where the view is too far from its base to be foreseen, or before it. */
const ticksBetween = (base: SharedView, view: SharedView): number => {
  const ticks = view.clock - base.clock
  return ticks > 0 && ticks < 1 << ticksBits ? ticks : 0
}

const isChecked = (base: SharedView, view: SharedView): boolean =>
  Math.floor(base.clock / checkEveryTicks) !== Math.floor(view.clock / checkEveryTicks)

/**
 * Of a game's view as its schema has it. Where `ahead` gives A's browser other numbers than B's node, by a sine for one, the browser
 * finds that by this, and asks for the whole view.
 */
const checksumOf = (game: Viewed): (view: SharedView) => number => {
  const codec = compile(gameViewOf(game))
  const out = new BitWriter()
  return (view) => {
    out.clear()
    codec.write(out, view.game)
    const held = readAll(out.taken(), (from) => codec.read(from))
    return held instanceof Unreadable ? 0 : hash(held) & (1 << checkBits) - 1
  }
}

const foreseeing = (game: Viewed, codec: Codec<SharedView>, ahead: Ahead): ViewCodec => {
  const checksum = checksumOf(game)
  const next = (before: SharedView): SharedView => {
    const { ended, lineage, match, moderation, room, seats } = before
    const [seq, clock] = [before.seq + 1 as SharedView["seq"], before.clock + 1 as SharedView["clock"]]
    const game = match === null || match.stage === "playing" ? ahead(before) : before.game
    return codec.held({ room, seq, clock, lineage, seats, match, ended, game, ...(moderation && { moderation }) })
  }
  const after = (view: SharedView, ticks: number): SharedView => ticks === 0 ? view : after(next(view), ticks - 1)
  const writerFrom: ViewCodec["writerFrom"] = (base) => {
    let expected = codec.held(base)
    return (out, view) => {
      const ticks = ticksBetween(base, view)
      const further = base.clock + ticks - expected.clock
      expected = further < 0 ? after(codec.held(base), ticks) : after(expected, further)
      out.bits(ticks, ticksBits)
      const isNews = codec.write(out, view, expected)
      if (isChecked(base, view)) out.bits(checksum(view), checkBits)
      return isNews
    }
  }
  return {
    hash: hash([codec.hash, game.ahead === undefined ? "by predict" : "by ahead"]),
    held: codec.held,
    tellsAcks: false,
    next,
    writerFrom,
    write: (out, view, base) => base === undefined ? codec.write(out, view) : writerFrom(base)(out, view),
    read: (from, base) => {
      if (base === undefined) return codec.read(from)
      const view = codec.read(from, after(codec.held(base), from.bits(ticksBits)))
      if (isChecked(base, view) && from.bits(checkBits) !== checksum(view)) throw new Unreadable("foreseen otherwise")
      return view
    }
  }
}

/** Where a game has no `View`, what changed of its own view is MessagePack in between. Once per game: it takes a while. */
export const viewCodec = (game: Viewed): ViewCodec => {
  const codec = compile(sharedViewOf(game))
  const ahead = aheadOf(game)
  return ahead !== null ? foreseeing(game, codec, ahead) : {
    ...codec,
    tellsAcks: game.ordering === "committed",
    next: null,
    writerFrom: (base) => (out, view) => codec.write(out, view, base)
  }
}

/** The views of the next so many ticks, if nobody does anything new. None where the game does not say, or throws. */
export const foresee = ({ next }: ViewCodec, view: SharedView, ticks: number): ReadonlyArray<SharedView> => {
  if (next === null) return []
  try {
    let last = view
    return Array.from({ length: ticks }, () => last = next(last))
  } catch {
    return []
  }
}
