import { NodeRuntime } from "@effect/platform-node"
import { Console, Effect } from "effect"
import { LanNode } from "hostless/layers"
import { WebGateway } from "hostless/services"
import { fileURLToPath } from "node:url"
import { Taps } from "./own-game.js"

const node = LanNode.layer({
  game: Taps,
  address: process.env["GAME_IP"] ?? "127.0.0.1",
  operatorToken: process.env["GAME_OPERATOR_TOKEN"],
  scene: fileURLToPath(new URL("scene.js", import.meta.url))
})

/** Prints the page's address and runs until interrupted. `page` has the owner's key, so keep it out of logs. */
const program = Effect.gen(function*() {
  const { page, playersPage } = yield* WebGateway
  yield* Console.log(process.stdout.isTTY ? page : playersPage)
  yield* Effect.never
})

NodeRuntime.runMain(Effect.provide(program, node))
