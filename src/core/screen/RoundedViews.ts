/** Rounds successive views as a client decodes them. Each costs only its differences from the one before. */
import type { SharedView } from "../../protocol/View.ts"
import type { Codec } from "../codec/Codec.ts"

export class RoundedViews {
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
