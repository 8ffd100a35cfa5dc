import Count from "./bot.ts"

import { Effect, Layer } from "effect"
import { BotsPlaying, LanNode } from "hostless/layers"
import { mainRoom } from "hostless/protocol"
import { gameClient } from "hostless/services"

export class Counter extends Effect.Service<Counter>()("Counter", {
  scoped: Effect.gen(function*() {
    const client = yield* gameClient(Count)
    const token = yield* BotsPlaying.freshToken
    const seat = yield* client.take(mainRoom, { token, profile: { name: "Ada", color: "#3f9bdc" } })
    return { add: (arg: number) => seat.action({ move: "add", arg }), views: client.watch(mainRoom) }
  })
}) {}

export const AppLayer = Layer.provide(Counter.Default, LanNode.headlessLayer({ game: Count, address: "127.0.0.1" }))
