/** A malicious node that joins can direct an honest node's players only to its own address. */
import { strict as assert } from "node:assert"
import { createSocket } from "node:dgram"
import { onTestFinished, test } from "vitest"
import { ScreenClient } from "../../layers/clients/sessions/sessionClient.ts"
import * as Garbage from "./garbage.ts"
import { eventually, Lan } from "./nodes.ts"

test("a node cannot direct players or heartbeats to any address but its own", async () => {
  const lan = new Lan()
  const node = await lan.start({ bots: 0 })
  const { peerId } = await node.status()
  const target = { address: node.address, port: 43_234, cluster: lan.cluster, peerId }
  const key = `#key=${"0a".repeat(16)}`
  const victim = lan.nextAddress()
  const named = [
    `http://evil.example:8080/${key}`,
    `http://a:b@evil.example/${key}`,
    `http://:80@evil.example/${key}`,
    `http://${victim}:8080/${key}`,
    `https://[fd00::1]/${key}`
  ]
  const hit = createSocket("udp4")
  onTestFinished(() => void hit.close())
  let hits = 0
  hit.on("message", () => hits++)
  await new Promise<void>((done) => hit.bind(0, victim, done))
  const says = { address: victim, beatPort: hit.address().port }
  const strangers = await Promise.all(named.map(async (page, i) => {
    const from = lan.nextAddress()
    const stranger = await Garbage.link(target, from, true, { ...says, name: `stranger ${i}`, page })
    onTestFinished(() => void stranger.socket.destroy())
    Garbage.beatOn(stranger)
    return from
  }))
  const screen = await ScreenClient.open(node.page)
  onTestFinished(() => screen.close())
  const { elsewhere, nodes } = await eventually(
    "all to be told of",
    async () =>
      screen.messages.flatMap((message) =>
        message._tag === "cluster" ? [message] : message._tag === "changes" ? message.details ?? [] : []
      )
        .findLast((message) => message.nodes.length === named.length + 1) ?? null
  )
  for (const { name, page } of elsewhere) {
    assert.equal(new URL(page).hostname, strangers[Number(name.split(" ")[1])], page)
  }
  assert.equal(elsewhere.length, 2)
  assert.deepEqual(nodes.filter(({ self }) => !self).map(({ address }) => address).sort(), strangers.toSorted())
  assert.equal(hits, 0)
})
