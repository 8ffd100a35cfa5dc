/** `attach` on real HTTP servers in this process, with the embedded storage, whose thread needs the build. */
import { Schema } from "effect"
import { once } from "node:events"
import { readFileSync } from "node:fs"
import * as Http from "node:http"
import * as Https from "node:https"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { expect, onTestFinished, test } from "vitest"
import { type ClientOptions, WebSocket, WebSocketServer } from "ws"
import { connect } from "../../../dist/browser/client/index.js"
import { game as gameOf, move } from "../../../dist/entries/games.js"
import { attach, type AttachOptions, type LogEntry } from "../../../dist/server/attach/index.js"
import { connectRooms, refuse } from "../../../dist/server/index.js"
import type { Definition } from "../../setup/definition.ts"
import { succeed } from "./commands.ts"
import { eventually, Lan, temporaryDirectory } from "./nodes.ts"

const notesWith = (changes: Definition) =>
  gameOf({
    name: "notes",
    tickRate: 10,
    players: { max: 2 },
    lifetime: { roomMs: 86_400_000 },
    State: Schema.Array(Schema.String),
    Command: Schema.String,
    setup: () => [],
    moves: { play: move(Schema.String, (notes, note) => void notes.push(note)) },
    onCommand: (notes, note) => void notes.push(note),
    ...changes as {}
  })
const game = notesWith({})

const key = "0123456789abcdef".repeat(2)
const [backendToken, operatorToken] = ["the-backend-s-own-token", "the-operator-s-own-token"]
const bearer = (token: string) => ({ authorization: `Bearer ${token}` })

const site = async (server: Http.Server = Http.createServer(), ip = new Lan().nextAddress()) => {
  const [seen, logged, dataDir] = [[] as Array<string>, [] as Array<LogEntry>, temporaryDirectory()]
  server.on("request", async (request, response) => {
    seen.push(request.url!)
    response.end(`app ${await text(request)}`)
  })
  // A busy machine must not close a connection just as it is reused.
  server.keepAliveTimeout = 600_000
  await once(server.listen(0, ip), "listening")
  onTestFinished(() => server.close().closeAllConnections())
  const origin = `${server instanceof Https.Server ? "https" : "http"}://${ip}:${
    (server.address() as AddressInfo).port
  }`
  return {
    server,
    origin,
    seen,
    logged,
    start: async (options: Partial<AttachOptions<typeof game>> = {}) => {
      const log = (entry: LogEntry) => logged.push(entry)
      const attached = await attach(server, { game, path: "/game", dataDir, ip, key, log, ...options })
      onTestFinished(attached.close)
      return attached
    },
    ask: async (path: string, headers: Http.OutgoingHttpHeaders = {}, body?: string) => {
      const [response] = await once(
        Http.request(origin + path, { headers, method: body && "POST" }).end(body),
        "response"
      )
      return `${response.statusCode} ${await text(response)}`
    },
    open: async (path: string, given = key, options: ClientOptions = {}) => {
      const socket = new WebSocket(origin + path, ["hostless", `key.${given}`], options)
      onTestFinished(() => socket.terminate())
      await once(socket, "open")
      return socket
    }
  }
}

test("leaves the app's routes, upgrades and process alone", async () => {
  const handlers = () =>
    ["SIGINT", "SIGTERM", "uncaughtException", "unhandledRejection"].map((name) => process.listenerCount(name))
  const before = handlers()
  const { ask, open, seen, server, start } = await site()
  const [first, second] = await Promise.all([start(), start({ path: "/api/", game: { ...game, name: "other" } })])
  expect(handlers()).toEqual(before)
  await expect(start({ path: "/game/two" })).rejects.toThrow("overlaps")
  await expect(start({ path: "/twin" })).rejects.toThrow("is in use by another process")

  expect(await ask("/game/alive")).toBe("204 ")
  expect(await ask("/game")).toBe("307 ")
  expect(await ask("/api/api/admission", {}, key)).toContain("open")
  expect(await ask("/games", { host: "any.example" })).toBe("200 app ")
  // Both use one connection.
  for (const body of ["one", "x".repeat(200_000)]) {
    expect(await ask("/offer", { connection: "Upgrade", upgrade: "h2c" }, body)).toBe(`200 app ${body}`)
  }
  expect(seen).toEqual(["/games", "/offer", "/offer"])

  // This server refuses every other path that it sees.
  new WebSocketServer({ server, path: "/chat" }).on("connection", (one) => one.on("message", (data) => one.send(data)))
  const [chat, session] = [await open("/chat"), await open("/game/session")]
  await Promise.all([once(session, "close"), first.close(), first.closed])
  chat.send("hello")
  expect(String((await once(chat, "message"))[0])).toBe("hello")
  expect([await ask("/game/alive"), await ask("/api/alive")]).toEqual(["200 app ", "204 "])
  await second.close()
  expect(server.listenerCount("upgrade")).toBe(1)
})

test("admits as serve does, and gives local users no rights", async () => {
  const { ask, open, origin, start } = await site()
  const first = await start({ origin: "https://chess.example" })
  await open("/game/session", key, { origin })
  await open("/game/session", key, { origin: "https://chess.example", headers: { host: "chess.example" } })
  await expect(open("/game/session", "f".repeat(32))).rejects.toThrow("401")
  await expect(open("/game/session", key, { origin: "https://other.example" })).rejects.toThrow("403")
  await expect(open("/game/session", key, { headers: { host: "other.example" } })).rejects.toThrow("403")
  expect(await ask("/game/api/status")).toMatch(/^401/)
  expect(await ask("/game/api/drain", { "hostless-key": key }, "{}")).toMatch(/^403/)
  expect(await ask("/game/api/backend/list", bearer(backendToken), "{}")).toMatch(/^4/)
  await first.close()

  await start({ backendToken, operatorToken })
  expect(await ask("/game/api/status", bearer(operatorToken))).toMatch(/^200/)
  expect(await ask("/game/api/backend/list", bearer(operatorToken), "{}")).toMatch(/^401/)
})

test("serves players and backends, and keeps their rooms across close", async () => {
  const { logged, origin, start } = await site()
  const hooks: NonNullable<AttachOptions<typeof game>["hooks"]> = {
    onAuth: async ({ room, rooms, token }) => {
      if (token === null) return refuse("Please sign in.")
      if (room !== null) await rooms.send(room, "hook", { key: "welcome" })
      return { id: token }
    }
  }
  const { close, rooms, url } = await start({ hooks, backendToken })
  const { id } = await rooms.create({ seats: [{ account: "ada" }] })
  const options = { game, url: origin + url, room: id, WebSocket }
  await expect(connect(options)).rejects.toThrow("Please sign in.")
  const ada = await connect({ ...options, token: "ada" })
  onTestFinished(() => ada.close())
  await ada.moves.play("player")
  await connectRooms({ url: `${origin}/game`, token: backendToken }).send(id, "http", { key: "1" })
  await Promise.all([rooms.send(id, "in flight", { key: "2" }), close()])
  await expect(rooms.list()).rejects.toMatchObject({ reason: "unavailable" })
  expect(logged).toContainEqual({
    level: "info",
    message: "backend call",
    fields: expect.objectContaining({ call: "create" })
  })

  const again = await start({ hooks, linkPort: 23_234 })
  await ada.moves.play("back")
  expect((await again.rooms.read(id)).state).toEqual(["hook", "player", "http", "in flight", "back"])
})

test("reads a burst over TLS without loss, and stops with its server", async () => {
  const [directory, ip] = [temporaryDirectory(), new Lan().nextAddress()]
  const command = "req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=game -keyout key -out cert"
  succeed(directory, "openssl", [...command.split(" "), "-addext", `subjectAltName=IP:${ip}`])
  const [ca, secret] = ["cert", "key"].map((name) => readFileSync(join(directory, name)))
  const { open, origin, server, start } = await site(Https.createServer({ cert: ca, key: secret }), ip)
  const { closed } = await start()
  const socket = await open("/game/session", key, { ca, origin })
  let pongs = 0
  socket.on("pong", () => pongs++)
  for (let sent = 0; sent < 300; sent++) socket.ping(Buffer.alloc(125))
  await eventually("every pong", async () => pongs === 300 || null)
  socket.terminate()
  server.close()
  await closed
})

test.each([
  [{ game: undefined }, "option game"],
  [{ path: "/" }, "option path"],
  [{ dataDir: undefined }, "Set the option storage"],
  [{ storage: "mysql://" }, "option storage"],
  [{ key: "short" }, "option key"],
  [{ proxies: ["0.0.0.0/0"] }, "option proxies"],
  [{ onAuth: () => {} }, "Put hooks into the option hooks"],
  [{ hooks: { onauth: () => {} } }, "onauth is not a hook"],
  [{ hooks: { onAuth: undefined, onError: () => {} } }, "onAuth is undefined"],
  [{ hooks: undefined }, "hooks is undefined"],
  [{ game: notesWith({ Effect: Schema.String }) }, "Add onEffect to the option hooks"],
  [{ backendToken: key }, "The backend token"]
])("rejects wrong options, and gives the path back (%#)", async (options, message) => {
  const { ask, start } = await site()
  await expect(start(options as never)).rejects.toThrow(message)
  expect(await ask("/game/alive")).toBe("200 app ")
})

test("serves every listener of a Fastify instance, and no other server", async () => {
  const routing: Http.RequestListener = (_, response) => void response.end("app")
  const lan = new Lan()
  const listening = async (server: Http.Server): Promise<string> => {
    const ip = lan.nextAddress()
    await once(server.listen(0, ip), "listening")
    onTestFinished(() => server.close().closeAllConnections())
    return `http://${ip}:${(server.address() as AddressInfo).port}`
  }
  const server = Http.createServer(routing)
  const options = { game, path: "/game", dataDir: temporaryDirectory(), ip: lan.nextAddress(), key, log: () => {} }
  const { close } = await attach({ server, routing }, options)
  onTestFinished(close)
  const origins = [await listening(server), await listening(Http.createServer(routing))]
  const other = await listening(Http.createServer((_, response) => response.end("other")))

  for (const origin of origins) {
    const room = await connect({ game, url: `${origin}/game/#key=${key}`, name: "Ada", WebSocket })
    await room.moves.play(origin)
    room.close()
    expect(await (await fetch(`${origin}/games`)).text()).toBe("app")
  }
  expect(await (await fetch(`${other}/game/alive`)).text()).toBe("other")
  await close()
  for (const origin of origins) expect(await (await fetch(`${origin}/game/alive`)).text()).toBe("app")
})
