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
      step: (state, inputs) => {
        if (inputs.some(({ input }) => input === poison)) throw fatal("injected fault: the rules threw")
        return game.step(state, inputs)
      },
      bot: {
        ...bot,
        think: (view, seat, memory, ...rest) => {
          if (this.due === 0) return bot.think(view, seat, memory, ...rest)
          this.due--
          return { input: poison, memory }
        }
      }
    }
  }
}
