/** The package under the real Jest and Fastify, which are installed for this file. */
import { cpSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, expect, test } from "vitest"
import { complete, quietly, root, sharedDirectory } from "./commands.ts"
import { Lan, node } from "./nodes.ts"

const project = sharedDirectory()
const write = (name: string, text: string): void => writeFileSync(join(project, name), text)
const key = "0123456789abcdef".repeat(2)

beforeAll(async () => {
  write("package.json", "{}")
  await complete(project, "npm", ...quietly, "jest@30", "fastify@5")
  // Jest treats a linked package as the project's own source.
  for (const name of ["package.json", "dist"]) {
    cpSync(join(root, name), join(project, "node_modules/hostless", name), { recursive: true })
  }
  symlinkSync(join(root, "node_modules"), join(project, "node_modules/hostless/node_modules"))
  write(
    "game.js",
    `const { game, move, Schema } = require("hostless/games")
    module.exports = game({
      name: "dots",
      State: Schema.Struct({ dots: Schema.Uint8ArrayFromSelf, names: Schema.Array(Schema.String) }),
      setup: () => ({ dots: new Uint8Array(3), names: [] }),
      moves: {
        mark: move(Schema.Struct({ at: Schema.Int }), (state, { at }, ctx) => {
          if (state.dots[at] > 0) return ctx.refuse("Taken.")
          state.dots[at] = 1
          state.names.push("dot " + at)
        })
      }
    })`
  )
}, 300_000)

test("Jest runs a game's rules and a client without any configuration", async () => {
  const server = await new Lan().start({ command: ["serve", "--game", "gather"] })
  write(
    "game.test.js",
    `const { connect } = require("hostless/client")
    const { Gather } = require("hostless/games")
    const { testRoom } = require("hostless/testkit")
    test("rules", () => {
      const room = testRoom(require("./game.js"), { players: ["Ada", "Bo"] })
      room.moves(1).mark({ at: 2 })
      expect(room.moves(2).mark({ at: 2 })).toBe("Taken.")
      expect(room.view).toEqual({ dots: Uint8Array.of(0, 0, 1), names: ["dot 2"] })
    })
    test("client", async () => {
      const { WebSocket } = require(${JSON.stringify(join(root, "node_modules/ws"))})
      const room = await connect({ game: Gather, url: ${JSON.stringify(server.page)}, name: "Ada", WebSocket })
      expect(room.state.seat).toBe(1)
      room.close()
    }, 30_000)
    test("other entry points", () => {
      expect(require("hostless/react").useRoom).toBeInstanceOf(Function)
      expect(require("hostless/server").defineServer).toBeInstanceOf(Function)
      require("hostless/boardgame")
    })`
  )
  await complete(project, node, "node_modules/jest/bin/jest.js", "--outputFile", "result.json", "--json")
  expect(await complete(project, node, "-p", "require('./result.json').numPassedTests")).toContain("3")
})

test("Node has one copy of the package, whether it is required or imported", async () => {
  const same = "import('hostless/games').then(({ game }) => console.log(game === require('hostless/games').game))"
  expect(await complete(project, node, "-e", same)).toContain("true")
})

test.each(["before", "after"])("attach answers at both of Fastify's addresses %s it listens", async (when) => {
  const lan = new Lan()
  const addresses = [lan.nextAddress(), lan.nextAddress()]
  write(
    "app.js",
    `const dns = require("node:dns")
    const { lookup } = dns
    const addresses = ${JSON.stringify(addresses)}
    dns.lookup = (name, options, done) => name !== "localhost" ? lookup(name, options, done)
      : options?.all ? done(null, addresses.map((address) => ({ address, family: 4 }))) : (done ?? options)(null, addresses[0], 4)
    const game = require("./game.js")
    const { WebSocket } = require(${JSON.stringify(join(root, "node_modules/ws"))})
    const main = async () => {
      const app = require("fastify")().get("/own", async () => "own")
      if (${when === "after"}) await app.listen({ port: 0 })
      const { close } = await require("hostless/attach").attach(app, { game, dataDir: "${when}", key: "${key}", ip: addresses[0] })
      if (${when === "before"}) await app.listen({ port: 0 })
      for (const address of addresses) {
        const origin = "http://" + address + ":" + app.server.address().port
        const room = await require("hostless/client").connect({ game, url: origin + "/hostless/#key=${key}", name: "Ada", WebSocket })
        console.log("seat", room.state.seat, await (await fetch(origin + "/own")).text())
        room.close()
      }
      await close()
      await app.close()
    }
    main()`
  )
  expect(await complete(project, node, "app.js")).toContain("seat 1 own\nseat 2 own")
})
