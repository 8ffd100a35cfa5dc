/** Bursts of actions through real nodes, stalled sockets and SIGKILL. */
import { Effect, Random } from "effect"
import { assert, test } from "vitest"
import { WebSocket } from "ws"
import { sessionOf } from "../../layers/clients/sessions/sessionClient.ts"
import { sendBursts } from "../../layers/hosting/actions/bursts.ts"
import type { Dial } from "../../matrix/effects.ts"
import { testSeed } from "../../setup/chance.ts"
import { type Deployment, nodes, runners } from "./deployments.ts"
import { relaxed } from "./machine.ts"
import { postgres } from "./postgres.ts"

const dialling = ({ pages }: Deployment): Dial => (attempt, receive) => {
  const [url, options] = sessionOf(pages()[attempt % pages().length]!)
  const socket = new WebSocket(url, options).on("error", () => {}).on("message", (body) => receive(body as Buffer))
  return {
    isAlive: () => socket.readyState <= WebSocket.OPEN,
    send: (body) => void (socket.readyState === WebSocket.OPEN && socket.send(body)),
    close: () => socket.terminate()
  }
}

const shapes: Record<string, () => Promise<Deployment>> = {
  mesh: () => nodes({ command: "play", env: relaxed() }),
  servers: () => nodes({ command: "serve", args: ["--quorum"], env: relaxed() }),
  runners: async () => runners(relaxed(), (await postgres()).url)
}

test.each(Object.keys(shapes))(
  "%s: 1,000 actions per client are applied exactly once and in order through stalls, reconnects and ten failovers",
  async (shape) => {
    const deployment = await shapes[shape]!()
    const failover = Effect.promise(async () => {
      const machine = await deployment.host()
      await machine.node.kill()
      await deployment.host()
      await machine.start()
      await deployment.ready()
    })
    const bursts = sendBursts({ dial: dialling(deployment), failover }, 10, 100)
    assert.isNull(await bursts.pipe(Effect.scoped, Effect.withRandom(Random.make(testSeed)), Effect.runPromise))
  }
)
