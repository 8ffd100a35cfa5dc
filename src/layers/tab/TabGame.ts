/** The game as a tab announces it in either role. Only a replica has its rules, as `CurrentGame`. */
import { Context, Layer } from "effect"
import type { GameIdentity } from "../../games/GameIdentity.ts"
import { Application } from "../../services/node/Application.ts"

export class TabGame extends Context.Tag("hostless/tab/TabGame")<TabGame, GameIdentity>() {
  /** Also provides the matching `Application`, so that only nodes with the same game connect. */
  static readonly layer = (game: GameIdentity): Layer.Layer<TabGame | Application> => {
    const { name, rules } = game
    return Layer.merge(
      Layer.succeed(TabGame, game),
      Application.layer({ name, version: rules.version, shape: rules.shape, rules })
    )
  }
}
