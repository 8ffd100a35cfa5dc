/** The built-in bots are pure functions of a view and their memory. */
import type { BotContext } from "../../core/host/Bot.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { SeatId } from "../../protocol/Ids.ts"

export interface Bot<Input, View, Memory> {
  readonly start: Memory
  /** Returns the next input, or null to keep the previous one. */
  readonly think: (
    view: View,
    seat: SeatId,
    memory: Memory,
    random: () => number
  ) => { readonly input: Input | null; readonly memory: Memory }
}

/** Such a bot as the `bot` of a game. */
export const playing =
  <Input, View, Memory>({ start, think }: Bot<Input, View, Memory>) =>
  ({ memory, random, seat, view }: BotContext<View>): { readonly input: Input } | null => {
    const thought = think(view, seat as SeatId, memory["last"] ?? start, random)
    memory["last"] = thought.memory
    return thought.input === null ? null : { input: thought.input }
  }

/** Lets a person play on from the game's replays, against its bots. */
export const hidingNothing = <G extends AnyGame>(game: G): G => ({ ...game, hidesNothing: true })
