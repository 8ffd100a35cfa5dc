/** The game played in this node's rooms. */
import { Context, Layer } from "effect"
import { gameShape } from "../core/Shape.ts"
import type { AnyGame } from "../games/Game.ts"
import { Application } from "./Application.ts"

export class CurrentGame extends Context.Tag("hostless/CurrentGame")<CurrentGame, AnyGame>() {
  /**
   * Provides the game, and the matching `Application` so that only nodes with the same game connect.
   * @example
   * ```ts
   * import { Pong } from "hostless/games"
   * import { CurrentGame } from "hostless/services"
   *
   * const GameLive = CurrentGame.layer(Pong)
   * ```
   */
  static readonly layer = (game: AnyGame): Layer.Layer<CurrentGame | Application> =>
    Layer.merge(
      Layer.succeed(CurrentGame, game),
      Application.layer({ name: game.name, version: game.version, shape: gameShape(game) })
    )
}
