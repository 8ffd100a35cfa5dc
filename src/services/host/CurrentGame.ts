/** The game played in this node's rooms. */
import { Context, Effect, Layer } from "effect"
import { rulesOf } from "../../core/host/RulesId.ts"
import type { AnyGame } from "../../games/Game.ts"
import { refuseDefined } from "../../games/Given.ts"
import { isPrepared, prepare } from "../../games/Prepare.ts"
import { Application } from "../node/Application.ts"

export class CurrentGame extends Context.Tag("hostless/CurrentGame")<CurrentGame, AnyGame>() {
  /**
   * Provides the game, and the matching `Application` so that only nodes with the same game connect. It waits
   * for the game's `prepare`, if it has one.
   * @example
   * ```ts
   * import { Pong } from "hostless/games"
   * import { CurrentGame } from "hostless/services"
   *
   * const GameLive = CurrentGame.layer(Pong)
   * ```
   */
  static readonly layer = (game: AnyGame): Layer.Layer<CurrentGame | Application> => {
    refuseDefined(game)
    const rules = rulesOf(game)
    return Layer.merge(
      CurrentGame.prepared(game),
      Application.layer({ name: game.name, version: game.version, shape: rules.shape, rules })
    )
  }

  /** Provides only the game, once its `prepare` has finished. */
  static readonly prepared = (game: AnyGame): Layer.Layer<CurrentGame> =>
    isPrepared(game)
      ? Layer.succeed(CurrentGame, game)
      : Layer.effect(
        CurrentGame,
        Effect.as(Effect.suspend(() => isPrepared(game) ? Effect.void : Effect.promise(() => prepare(game))), game)
      )
}
