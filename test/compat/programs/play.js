/**
 * Keeps the rooms in GOLDEN_ROOMS, or the main room, in use: `play.js node ADDRESS BOTS DIRECTORY DISCOVERY_PORT`, or `play.js gateway ADDRESS BOTS
 * RUNNER`. `play.js runner ADDRESS 0 DIRECTORY LINK_PORT` is a runner for that gateway, on the embedded storage. It is copied into a project, so that it runs on whichever version of hostless is installed there.
 */
import { Console, Effect, Redacted, Stream } from "effect"
import * as Layers from "hostless/layers"
import { RoomId } from "hostless/protocol"
import { GameClient, WebGateway } from "hostless/services"
import game from "./game.js"

const [role, address = "", bots, storage = "", port] = process.argv.slice(2)
const options = { game, address, cluster: "golden", httpPort: 0 }
const url = process.env["GAME_STORAGE"]
const proof = url === undefined
  ? { invitation: Redacted.make("h1-0w3ge1r70w3ge1r70w3ge1r70yqxp5qs") }
  : { storage: { url } }
const rooms = (process.env["GOLDEN_ROOMS"] ?? "main").split(",").map((room) => RoomId.make(room))

const program = Effect.all([
  Effect.flatMap(WebGateway, ({ page }) => Console.log(page)),
  ...rooms.flatMap((room) => [
    Effect.flatMap(GameClient, (client) => Stream.runDrain(client.watch(room))),
    ...["Ada", "Bo", "Cleo", "Dan"].slice(0, Number(bots)).map((name) =>
      Layers.BotsPlaying.play({ room, profile: { name, color: "#3f9bdc" } })
    )
  ])
], { concurrency: "unbounded" })

const runner = () => {
  const httpPort = Number(port) + 1
  // A node accepts this token in place of a key.
  const operatorToken = "0".repeat(32)
  const own = { ...options, ...proof, name: "golden", httpPort, linkPort: Number(port), storage: { dataDir: storage } }
  return Effect.provide(
    Effect.zipRight(Console.log(`http://${address}:${httpPort}/#key=${operatorToken}`), Effect.never),
    Layers.ClusterNode.runnerLayer({ ...own, operatorToken })
  )
}

await (role === "runner" ? Effect.runPromise(runner()) : role === "node"
  ? Effect.runPromise(
    Effect.provide(
      program,
      Layers.LanNode.layer({ ...options, dataDir: storage, discoveryPort: Number(port) })
    )
  )
  : Effect.runPromise(
    Effect.provide(program, Layers.ClusterNode.gatewayLayer({ ...options, ...proof, peers: [storage] }))
  ))
