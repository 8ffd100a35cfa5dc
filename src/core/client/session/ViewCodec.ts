/**
 * Encodes a view as a delta against its base extrapolated to the same tick, which both ends compute. A view that
 * matches the extrapolation takes one byte, or need not be sent at all.
 */
import type { SeatId } from "../../../protocol/Ids.ts"
import { gameViewOf, hasSecrets, ownViewOf, type SharedView, sharedViewOf } from "../../../protocol/View.ts"
import { BitWriter, readAll, Unreadable } from "../../data/codec/Bits.ts"
import { type Codec, compile } from "../../data/codec/Codec.ts"
import { isSameInOrder } from "../../data/Same.ts"
import { hash } from "../../data/StateHash.ts"
import { callOn } from "../../room/Applying.ts"
import { type PredictedRules, predicts } from "../../room/PredictedRules.ts"
import { CallsCodec, emptyStep } from "../prediction/CallsCodec.ts"
import { StateStream } from "../prediction/StateStream.ts"
import { type ViewCodec, type Viewed, withoutForesight, withOwnViews } from "./PlainViewCodec.ts"

export type { ViewCodec, Viewed, ViewReader } from "./PlainViewCodec.ts"

/** Rounds successive views as a client decodes them. Each costs only its differences from the one before. */
class RoundedViews {
  /** The rounded form of each of the game's views. */
  private readonly games = new WeakMap<object, unknown>()

  constructor(private readonly codec: Codec<SharedView>) {}

  of(view: SharedView): SharedView {
    if (this.codec.heldAfter === undefined) return view
    const game = this.games.get(view.game as object)
    return game === undefined ? this.codec.held(view) : this.codec.heldAfter(view, { game: view.game }, { game })
  }

  /** `known` is the rounded form of `before`. */
  after(view: SharedView, before: SharedView, known: SharedView): SharedView {
    return this.codec.heldAfter?.(view, before, known) ?? view
  }

  /** Records the rounded form of a view that may become a base, and returns it. */
  keep({ game }: SharedView, rounded: SharedView): SharedView {
    if (this.codec.heldAfter !== undefined && typeof game === "object" && game !== null) {
      this.games.set(game, rounded.game)
    }
    return rounded
  }
}

/** The width of the field that gives a delta's distance from its base, in ticks. */
const ticksBits = 6
/** Once per this many ticks, a delta ends with a checksum of the game's view. */
const checkEveryTicks = 64
const checkBits = 16

type Ahead = (before: SharedView) => unknown

const aheadOf = ({ ahead, ordering, predict }: Viewed): Ahead | null => {
  // In a committed game every view results from an input, so none is predictable.
  if (ordering === "committed") return null
  if (ahead !== undefined) return ({ game }) => ahead(game)
  return predict === undefined ?
    null :
    ({ game, seats }) =>
      Object.keys(seats).reduce((view: unknown, seat) => predict(view, Number(seat) as SeatId, []), game)
}

/** The ticks to extrapolate, or 0 if the view is too far from its base or precedes it. */
const ticksBetween = (base: SharedView, view: SharedView): number => {
  const ticks = view.clock - base.clock
  return ticks > 0 && ticks < 1 << ticksBits ? ticks : 0
}

const isChecked = (base: SharedView, view: SharedView): boolean =>
  Math.floor(base.clock / checkEveryTicks) !== Math.floor(view.clock / checkEveryTicks)

/**
 * A checksum of the game's view after encoding. If `ahead` gives different results in a browser and on its node, for
 * example because it uses `Math.sin`, the browser detects that and requests a full view.
 */
const checksumOf = (game: Viewed): (view: SharedView) => number => {
  const codec = compile(gameViewOf(game), { isView: true })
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
  const rounded = new RoundedViews(codec)
  const next = (before: SharedView): SharedView => {
    const { context, ended, events, lineage, match, moderation, options, room, seatEvents, seats } = before
    const seq = before.seq + 1 as SharedView["seq"]
    const clock = before.clock + 1 as SharedView["clock"]
    const game = match === null || match.stage === "playing" ? ahead(before) : before.game
    const view: { -readonly [Field in keyof SharedView]: SharedView[Field] } = {
      room,
      seq,
      clock,
      lineage,
      seats,
      match,
      ended,
      game
    }
    if (moderation) view.moderation = moderation
    if (options) view.options = options
    if (context) view.context = context
    if (events) view.events = events
    if (seatEvents) view.seatEvents = seatEvents
    return rounded.after(view, before, before)
  }
  const after = (view: SharedView, ticks: number): SharedView => ticks === 0 ? view : after(next(view), ticks - 1)
  const writerFrom: ViewCodec["writerFrom"] = (base) => {
    const known = rounded.of(base)
    let expected = known
    return (out, view, onlyIfNews = false) => {
      const ticks = ticksBetween(base, view)
      const further = base.clock + ticks - expected.clock
      expected = further < 0 ? after(known, ticks) : after(expected, further)
      out.bits(ticks, ticksBits)
      // The rounded view shares its unchanged objects with the expected one, so the encoder skips them.
      const written = rounded.keep(view, rounded.after(view, base, known))
      const isNews = codec.write(out, written, expected)
      if (isChecked(base, view) && (isNews || !onlyIfNews)) out.bits(checksum(view), checkBits)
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
      const view = codec.read(from, after(rounded.of(base), from.bits(ticksBits)))
      if (isChecked(base, view) && from.bits(checkBits) !== checksum(view)) throw new Unreadable("checksum mismatch")
      return rounded.keep(view, view)
    }
  }
}

const sharedCodec = (game: Viewed): ViewCodec => {
  const codec = compile(sharedViewOf(game), { isView: true })
  const ahead = aheadOf(game)
  return ahead !== null ? foreseeing(game, codec, ahead) : withoutForesight(codec, game)
}

/** With `prediction`, the state travels in the place of the game's view, which the client computes from it. */
const stateCodec = (game: Viewed & PredictedRules): ViewCodec => {
  const viewed = { ...game, View: game.State, ahead: (state: unknown) => callOn(game, state, emptyStep).state }
  const views = compile(sharedViewOf(viewed), { isExact: true, isView: true })
  const codec = foreseeing(viewed, views, aheadOf(viewed)!)
  const calls = new CallsCodec(game)
  const packed = (view: SharedView): SharedView => ({ ...view, game: view.state })
  const unpacked = (view: SharedView, base?: SharedView): SharedView => {
    const shown = game.view(view.game) ?? (view.options && game.lobbyView?.(view.options)) ?? null
    return {
      ...view,
      game: base !== undefined && isSameInOrder(base.game, shown) ? base.game : shown,
      state: view.game
    }
  }
  const forRoom = (): ViewCodec => {
    const stream = new StateStream(game, views, calls)
    const writerFrom: ViewCodec["writerFrom"] = (given) => {
      const base = packed(given)
      return (out, view, onlyIfNews) => stream.write(out, packed(view), base, onlyIfNews)
    }
    const read: ViewCodec["read"] = (from, base) => base === undefined ? views.read(from) : stream.read(from, base)
    return {
      ...codec,
      hash: hash([codec.hash, "state"]),
      next: (view) => unpacked(codec.next!(packed(view))),
      write: (out, view, base) => base === undefined ? views.write(out, packed(view)) : writerFrom(base)(out, view),
      read: (from, base) => unpacked(read(from, base && packed(base)), base),
      writerFrom,
      predicted: {
        forRoom,
        writeDifference: (out, view, base) => stream.writeDifference(out, packed(view), packed(base))
      }
    }
  }
  return forRoom()
}

/**
 * Compiles a game's view codec; this is slow, so do it once. Without a `View` schema, the game's part is sent as
 * MessagePack patches.
 */
export const viewCodec = (game: Viewed): ViewCodec => {
  if (predicts(game)) return stateCodec(game)
  const shared = sharedCodec(game)
  if (!hasSecrets(game)) return shared
  return { ...withOwnViews(shared, compile(ownViewOf(game), { isView: true })), schemas: game }
}

/** Extrapolates the next `ticks` views, assuming no new inputs. Empty if the game cannot extrapolate or throws. */
export const foresee = ({ next }: ViewCodec, view: SharedView, ticks: number): ReadonlyArray<SharedView> => {
  if (next === null) return []
  try {
    let last = view
    return Array.from({ length: ticks }, () => {
      last = next(last)
      return last
    })
  } catch {
    return []
  }
}
