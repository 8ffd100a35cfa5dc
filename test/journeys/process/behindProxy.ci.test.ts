/**
 * A class plays through one TLS proxy in front of a real node. Each player has a distinct address, and none counts as
 * local.
 */
import assert from "node:assert/strict"
import { onTestFinished, test } from "vitest"
import { keyOf } from "../../layers/clients/sessions/sessionClient.ts"
import * as Proxy from "../browser/fixture/proxy.ts"
import { Lan } from "./nodes.ts"
import { dialler, letIn, thirtyPlay } from "./pupils.ts"

/** Headers with which a client pretends to be another client, or local. */
const forged = { "x-forwarded-for": "127.0.0.1", forwarded: "for=127.0.0.1" }

const proxied = test.skipIf(!Proxy.hasOpenssl)

proxied("thirty players play behind an https proxy, each address within its quota (needs openssl)", async () => {
  const kinds = Object.keys(Proxy.kinds) as ReadonlyArray<keyof typeof Proxy.kinds>
  const kindOf = (client: string) => kinds[Number(client.split(".")[3]) % kinds.length]!
  const proxy = await Proxy.start("/class/", kindOf)
  onTestFinished(proxy.stop)
  const lan = new Lan()
  const key = "0123456789abcdef".repeat(2)
  const { page: own } = await lan.start({
    command: ["serve", "--game", "gather"],
    args: ["--trust-proxy", "--origin", proxy.address],
    env: { GAME_KEY: key }
  })
  proxy.leadTo(own)

  const dial = dialler(proxy.address, new URL(proxy.address), own)
  await thirtyPlay(lan, dial)

  // A client that forges many addresses still counts as one, whatever the proxy forwards.
  for (const kind of [0, 1, 2, 3, 4]) {
    const address = `${lan.net}.${200 + kind}`
    const crowd = Array.from(
      { length: 20 },
      (_, i) => dial(address, { "x-forwarded-for": `192.0.2.${i}`, forwarded: `for=192.0.2.${i}` })
    )
    const came = await letIn(crowd)
    assert.ok(came > 0 && came <= 16, `${kindOf(address)}: ${came}`)
    for (const { socket } of crowd) socket.terminate()
  }
  assert.equal(await letIn([dial(lan.nextAddress())]), 1, "the others still get in")

  // No client counts as local, whether it connects through the proxy or directly.
  const status = async (headers: Readonly<Record<string, string>>) =>
    (await fetch(new URL("api/status", own), { headers })).status
  assert.equal(await status({}), 401)
  assert.equal(await status(forged), 401)
  assert.equal(await status({ "hostless-key": keyOf(own) }), 200)
  assert.equal(await status({ "hostless-key": key }), 401, "the players' key reads no status")
  assert.equal((await fetch(new URL("api/share", own), { method: "POST", headers: forged })).status, 403)
})
