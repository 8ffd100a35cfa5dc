/** A bot that claims a free `playerID`, and picks at random from the game's `ai.enumerate`. */
import type { AiEnumerate, Game, State } from "boardgame.io"
import type { BotContext } from "../games/form/Form.ts"
import type { ProcessedGame } from "./Engine.ts"
import type { Request } from "./Match.ts"
import { throughJson } from "./Text.ts"
import type { Player, PrivateView, View } from "./Views.ts"

/** A person may take over from a bot. A bot may take over only from a bot that is gone. */
export const mayClaim = (holder: typeof Player.Type | null, isBot: boolean): boolean =>
  holder === null || (holder.isBot && !(isBot && holder.isConnected))

type BotMove =
  | { readonly move: "create"; readonly arg: Record<string, never> }
  | { readonly move: "claim"; readonly arg: { readonly playerID: string } }
  | { readonly move: "play"; readonly arg: Request }

const requestOf = (choice: AiEnumerate[number], stateID: number): Request => {
  const { args = [], name, type } = "payload" in choice
    ? { type: choice.type, name: choice.payload.type, args: choice.payload.args }
    : "move" in choice
    ? { type: "MAKE_MOVE" as const, name: choice.move, args: choice.args }
    : { type: "GAME_EVENT" as const, name: choice.event, args: choice.args }
  return { type, name, args: throughJson(Array.isArray(args) ? args : [args]), stateID }
}

export const botOf =
  ({ flow }: ProcessedGame, ai: NonNullable<Game["ai"]>) =>
  ({ memory, privateView, random, view }: BotContext<View, PrivateView>): BotMove | null => {
    if (view.creator === "nobody") {
      // The game may refuse to start without a person's `setupData`.
      if (memory["hasCreated"] === true) return null
      memory["hasCreated"] = true
      return { move: "create", arg: {} }
    }
    if (privateView === null) {
      // People usually ask for the first ones.
      const free = view.players.findLastIndex((holder) => mayClaim(holder, true))
      return free < 0 ? null : { move: "claim", arg: { playerID: String(free) } }
    }
    const { playerID } = privateView
    const { _stateID, ctx, G }: State = JSON.parse(privateView.state)
    if (ctx.gameover !== undefined || !flow.isPlayerActive(G, ctx, playerID)) return null
    const choices = ai.enumerate(G, ctx, playerID)
    const choice = choices[Math.floor(random() * choices.length)]
    return choice === undefined ? null : { move: "play", arg: requestOf(choice, _stateID) }
  }
