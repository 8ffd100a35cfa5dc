/**
 * The deltas of one room with `prediction`. A delta names calls of the rules, which the client repeats
 * on its base, and then has whatever still differs. Usually that is either nothing or, without any calls, the whole change.
 */
import { countMax } from "../../../protocol/Ids.ts"
import type { SharedView } from "../../../protocol/View.ts"
import { basesMax } from "../../../protocol/ViewBits.ts"
import { Checksum } from "../../data/Checksum.ts"
import { type BitReader, type BitWriter, Unreadable } from "../../data/codec/Bits.ts"
import type { Codec } from "../../data/codec/Codec.ts"
import { readCount, writeCount } from "../../data/codec/Numbers.ts"
import type { PredictedRules } from "../../room/PredictedRules.ts"
import { callsBetween, type PublicCall, repeated } from "../../room/Trail.ts"
import { type CallsCodec, emptyStep, isEmptyStep } from "./CallsCodec.ts"

/** Calls, and the state to which they lead. */
interface Route {
  readonly calls: ReadonlyArray<PublicCall>
  readonly state: unknown
}

const checksumBits = 32

/** A difference that is N times as large as the calls is measured again after `messagesPerRatio` × N messages. */
const messagesPerRatio = 4
const unmeasuredMax = 256

const ticksBetween = (base: SharedView, view: SharedView): number => Math.max(0, view.clock - base.clock)

const advanced = (base: SharedView, ticks: number, game: unknown): SharedView => ({
  ...base,
  seq: base.seq + ticks as SharedView["seq"],
  clock: base.clock + ticks as SharedView["clock"],
  game
})

/** In all views that it takes and returns, `game` is the state. */
export class StateStream {
  private readonly checksum = new Checksum()
  /** The size of the last difference that was measured, and for how many more messages it serves as the estimate. */
  private differenceBits = 0
  private messagesLeft = 0

  constructor(
    private readonly rules: PredictedRules,
    private readonly views: Codec<SharedView>,
    private readonly calls: CallsCodec
  ) {}

  /**
   * Replaces the contents of `out` with the smaller form. Returns false if steps without inputs explain the view. With
   * `onlyIfNews`, the message is then incomplete.
   */
  write(out: BitWriter, view: SharedView, base: SharedView, onlyIfNews = false): boolean {
    const calls = callsBetween(base.game, view.game)
    if (calls?.length === 0) return this.writeDifference(out, view, base)
    const route = calls === null ? this.guess(view, base) : { calls, state: view.game }
    const isNews = this.writeRoute(out, view, base, route) || !route.calls.every(isEmptyStep)
    if (onlyIfNews && !isNews) return false
    const routeBits = out.at
    if (route.calls.length > 0 && (routeBits >= this.differenceBits || --this.messagesLeft < 0)) {
      this.writeRoute(out, view, base, { calls: [], state: base.game })
      this.differenceBits = out.at
      this.messagesLeft = Math.min(unmeasuredMax, messagesPerRatio * out.at / routeBits)
      if (routeBits < out.at) this.writeRoute(out, view, base, route)
    }
    out.bits(this.checksum.of(view.game), checksumBits)
    return isNews
  }

  /** Like `write`, without calls and without a checksum. */
  writeDifference(out: BitWriter, view: SharedView, base: SharedView): boolean {
    return this.writeRoute(out, view, base, null)
  }

  /** Throws if the rules do, or if they have led to another state than the node's. */
  read(from: BitReader, base: SharedView): SharedView {
    const ticks = readCount(from, countMax - Math.max(base.seq, base.clock))
    const isChecked = from.bits(1) === 1
    const state = isChecked ? repeated(this.rules, base.game, this.calls.read(from)) : base.game
    const view = this.views.read(from, advanced(base, ticks, state))
    if (isChecked && from.bits(checksumBits) !== this.checksum.of(view.game)) {
      throw new Unreadable(`the state differs at tick ${view.clock}`)
    }
    return view
  }

  private writeRoute(out: BitWriter, view: SharedView, base: SharedView, route: Route | null): boolean {
    const ticks = ticksBetween(base, view)
    out.clear()
    writeCount(out, ticks)
    out.bits(route === null ? 0 : 1, 1)
    if (route !== null) this.calls.write(out, route.calls)
    return this.views.write(out, view, advanced(base, ticks, route === null ? base.game : route.state))
  }

  /** After a call that clients may not see, the steps still explain most of a moving world. Only here does a node repeat them. */
  private guess(view: SharedView, base: SharedView): Route {
    const ticks = ticksBetween(base, view)
    const isPlaying = base.match === null || base.match.stage === "playing"
    const calls = Array.from({ length: isPlaying && ticks < basesMax ? ticks : 0 }, () => emptyStep)
    try {
      return { calls, state: repeated(this.rules, base.game, calls) }
    } catch {
      return { calls: [], state: base.game }
    }
  }
}
