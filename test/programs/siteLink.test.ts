/** `--join` and `hostless doctor` find the same site behind a link. */
import { Effect, Option } from "effect"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { assert, it, onTestFinished } from "vitest"
import * as Target from "../../src/programs/look/doctor/Target.ts"
import * as WebRtcOptions from "../../src/programs/node/WebRtcOptions.ts"
import * as Invitation from "../../src/protocol/Invitation.ts"

const none = Option.none()
const flags = { relay: [], stun: [], turn: [], turnUser: none, turnPassword: none, turnCredentials: none }

/** The relays that each command finds, or its error. The only site is in /coins/. */
const relaysAt = async (path: string) => {
  const server = createServer(({ url }, response) =>
    url === "/coins/hostless.json" ? response.end(`{ "relays": ["./meet"] }`) : response.writeHead(404).end()
  ).listen(0, "127.0.0.1")
  onTestFinished(() => void server.close())
  await once(server, "listening")
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const given = { ...flags, relayOnly: false, join: { invitation: Invitation.create(), link: `http://${host}${path}` } }
  const found = [
    Effect.map(WebRtcOptions.siteOf(given), (site) => site!.relays),
    Effect.map(Target.of({ ...given, site: none }), ({ servers }) => servers.relays)
  ].map(Effect.match({ onSuccess: String, onFailure: ({ detail }) => detail }))
  return (await Effect.runPromise(Effect.all(found))).map((text) => text.replace(host, "HOST"))
}

it.each(["/coins/", "/coins", "/coins/index.html", "/coins/lobby"])("finds the site behind %s", async (path) => {
  assert.deepEqual(await relaysAt(path), ["ws://HOST/coins/meet", "ws://HOST/coins/meet"])
})

it("names the folder that the link gives if there is no site", async () => {
  const [play, doctor] = await relaysAt("/gems")
  for (const text of [play, doctor]) assert.include(text, "Cannot read http://HOST/gems/hostless.json")
  assert.include(doctor, `For a server or a gateway, use "hostless status".`)
})
