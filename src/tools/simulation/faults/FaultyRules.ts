/** Wraps a game so that its rules end the room on a special input, which its bots send on demand. */
import { Schema } from "effect"
import { fatal } from "../../../core/host/faults/Revision.ts"
import type { AnyGame } from "../../../games/Game.ts"

const poison = "poison"

export class FaultyRules {
  /** How many poisoned inputs are still to be sent. */
  private due = 0

  /** Makes the next bot that moves send the poisoned input. */
  arm(): void {
    this.due++
  }

  disarm(): void {
    this.due = 0
  }

  of(game: AnyGame): AnyGame {
    const { bot } = game
    if (bot === undefined) return game
    return {
      ...game,
      Input: Schema.Union(game.Input, Schema.Literal(poison)),
      run: (state, call, ...rest) => {
        const isPoisoned = call[0] === "step" && call[1].some(({ input }) => input === poison)
        if (isPoisoned) throw fatal("injected fault: the rules threw")
        return game.run(state, call, ...rest)
      },
      bot: (ctx) => {
        if (this.due === 0) return bot(ctx)
        this.due--
        return { input: poison }
      }
    }
  }
}
