import { Effect } from "effect"
import { mainRoom } from "hostless/protocol"
import { type Client, gameClient } from "hostless/services"
import { Sticks } from "./actions-game.ts"

declare const player: Parameters<Client["take"]>[1]

export const takeTwo = Effect.gen(function*() {
  const client = yield* gameClient(Sticks)
  const seat = yield* client.take(mainRoom, player)
  yield* seat.action({ move: "take", arg: 2 })
})
