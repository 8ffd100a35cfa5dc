/** A game's computer player, as a node calls it. */
// oxlint-disable typescript/no-explicit-any -- each game has its own views and moves

/** What a bot knows: as much as its player. */
export interface BotContext<View = any, PrivateView = any> {
  readonly view: View
  readonly privateView: PrivateView
  readonly seat: number
  /** False while it is another player's turn. @default true */
  readonly mayMove?: boolean | undefined
  /** Returns a number with 0 ≤ r < 1. */
  readonly random: () => number
  /** Keeps what the bot stores in it until the next call. It is empty again after a change of host. */
  readonly memory: Record<string, any>
}

/** What a bot does in one tick. Without an `input`, its previous one stays. */
export interface Thought<Input = any, Action = any> {
  readonly input: Input | null
  readonly action?: Action | undefined
}

export type Bot<Input = any, Action = any> = (ctx: BotContext) => Thought<Input, Action>

/** The memory of each seat's bot. */
export class Memories {
  private readonly bySeat = new Map<number, BotContext["memory"]>()

  of(seat: number): BotContext["memory"] {
    return this.bySeat.get(seat) ?? this.bySeat.set(seat, {}).get(seat)!
  }
}
