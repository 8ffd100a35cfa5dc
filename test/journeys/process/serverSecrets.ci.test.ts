/** What a real server must keep to itself: its server file from visitors, and its players from the logs that it exports. */
import { once } from "node:events"
import { readFileSync } from "node:fs"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { expect, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../dist/browser/client/index.js"
import { pseudonymOf } from "../../../src/core/data/text/Pseudonyms.ts"
import { projectWith } from "./gameFile.ts"
import { untilReady } from "./ledgerServers.ts"
import { eventually, keyHeaderOf, Lan, Run, temporaryDirectory } from "./nodes.ts"

const shown = {
  "index.html": "<!doctype html><title>Shop</title>",
  "prices.mjs": "export const price = 5",
  "page.mjs": "",
  "game.mjs": `import { game, Schema } from "hostless/games"
import { price } from "./prices.mjs"
export default game({
  name: "shop", State: Schema.Struct({}), setup: () => ({}), Effect: Schema.Struct({ id: Schema.String, item: Schema.String }),
  moves: { buy: (_state, ctx) => ctx.emit({ id: ctx.account(ctx.seat).id, item: "a-private-item for " + price }) }
})`
}

const withheld = {
  "server.mjs": `import { defineServer, refuse } from "hostless/server"
import "./game.mjs"
import "./prices.mjs"
import "./wallet.mjs"
export default defineServer({
  onAuth: ({ token }) => ({ id: token }),
  onEffect: ({ id }) => refuse(id + " has no coins."),
  onError: () => import("./later.mjs")
})`,
  "server.mjs~": "",
  "wallet.mjs": `import "./legacy.cjs"; import keys from "./keys.json" with { type: "json" }`,
  "legacy.cjs": `require("./password")`,
  "password.js": "",
  "keys.json": "{}",
  "later.mjs": ""
}

const backendToken = "the-backend-s-own-token"

test("a server keeps its code from visitors, and accounts, effects and keys from every log that it exports", async () => {
  const exported = new Map<string, string>()
  const collector = createServer(async (request, response) => {
    const body = await text(request)
    exported.set(request.url!, (exported.get(request.url!) ?? "") + body)
    response.end("{}")
  }).listen(0, "127.0.0.1")
  onTestFinished(() => void collector.close().closeAllConnections())
  await once(collector, "listening")

  const project = projectWith({ ...shown, ...withheld })
  const logFile = join(temporaryDirectory(), "log")
  const files = [join(project, "game.mjs"), "--server", join(project, "server.mjs"), "--app", project]
  const server = await new Lan().start({
    command: ["serve", ...files, "--data-dir", temporaryDirectory(), "--log-file", logFile],
    env: {
      GAME_BACKEND_TOKEN: backendToken,
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${(collector.address() as AddressInfo).port}`
    }
  })
  await untilReady([server])
  const statusesOf = (all: object) =>
    Promise.all(Object.keys(all).map(async (name) => [name, (await fetch(`${server.url}/${name}`)).status]))
  expect(await statusesOf(shown)).toEqual(Object.keys(shown).map((name) => [name, 200]))
  expect(await statusesOf(withheld)).toEqual(Object.keys(withheld).map((name) => [name, 404]))

  const inspect = new Run(["inspect", server.url, "--headless", "--http-port", "0"], {
    GAME_BACKEND_TOKEN: backendToken
  })
  const inspector = await inspect.inspector()
  expect((await fetch(inspector)).status).toBe(200)
  expect(inspect.stdout + inspect.stderr).not.toContain(new URL(inspector).pathname.slice(1, -1))

  const key = keyHeaderOf(server.page)
  await fetch(`${server.url}/api/status?ticket=a-private-ticket`, { headers: key })
  const { default: game } = await import(join(project, "game.mjs"))
  const room = await connect({ game, url: server.page, token: "ada@mail.example", WebSocket })
  await room.moves["buy"]!()
  await eventually("the refusal", async () => server.stderr.includes("a-private-item") || null)
  room.close()
  server.signal("SIGTERM")
  await server.end()

  const logs = [readFileSync(logFile, "utf8"), exported.get("/v1/logs")]
  for (const log of logs) expect(log).toContain(`${pseudonymOf("ada@mail.example")} has no coins.`)
  expect(exported.get("/v1/traces")).toContain("/api/status")
  expect([...logs, exported.get("/v1/traces")].join()).not.toMatch(
    new RegExp(`ada@mail|a-private|${backendToken}|${key["hostless-key"]}`)
  )
})
