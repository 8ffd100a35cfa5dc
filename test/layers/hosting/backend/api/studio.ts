/** A studio's backend and its operator, against one real server. */
import * as FetchHttpClient from "@effect/platform/FetchHttpClient"
import * as HttpApiClient from "@effect/platform/HttpApiClient"
import * as HttpClient from "@effect/platform/HttpClient"
import * as HttpClientRequest from "@effect/platform/HttpClientRequest"
import { Effect } from "effect"
import assert from "node:assert/strict"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { WebSocket } from "ws"
import { connect } from "../../../../../src/browser/client/index.ts"
import { api, openApi } from "../../../../../src/layers/http/rooms/BackendApi.ts"
import { connectRooms } from "../../../../../src/server/index.ts"
import { projectWith } from "../../../../journeys/process/gameFile.ts"
import { eventually, Lan, run } from "../../../../journeys/process/nodes.ts"
import { uuidOf } from "./ids.ts"

const game = `import { game, Schema } from "hostless/games"
export default game({
  name: "coins", tickRate: 5, players: { max: 2 }, lifetime: { roomMs: 86400000 },
  State: Schema.Struct({ coins: Schema.Int, accounts: Schema.Array(Schema.String) }),
  Command: Schema.Struct({ coins: Schema.Int }), Effect: Schema.String,
  setup: () => ({ coins: 0, accounts: [] }),
  join: (state, ctx) => void state.accounts.push(ctx.account(ctx.seat)?.id ?? ""),
  moves: { mail: (state, ctx) => ctx.emit(state.accounts[1]) },
  onCommand: (state, { coins }, ctx) => {
    if (coins === 13) throw new Error("unlucky for " + state.accounts[0])
    if (coins < 0) return ctx.refuse("No debts.")
    state.coins += coins
  },
  view: ({ coins }) => coins
})`

const id = "0b9f6c1e-5d3a-4f7b-9c2d-8e1a7b6c5d4e"

const server = `import { defineServer, refuse, RoomsFailure } from "hostless/server"
export default defineServer({
  onAuth: ({ token, room }) => room === null || room === "${id}" ? { id: token } : refuse("Wrong room: " + room),
  onEffect: async (account, { key, room, rooms }) => {
    const error = await rooms.read("nowhere").catch((error) => error)
    if (room === "${id}" && error instanceof RoomsFailure) await rooms.send(room, { coins: 100 }, { key })
    return refuse("No mailbox for " + account)
  }
})`

const [token, operatorToken] = ["the-token-of-the-backend", "the-token-of-the-operator"]
const seats = [{ account: "account-ada" }, { account: "account-bo" }]
const bearer = (secret: string) => ({ authorization: `Bearer ${secret}` })

export const start = async (command: "serve" | "runners" | "play", isGuarded: boolean) => {
  const [project, lan] = [projectWith({ "game.mjs": game, "server.mjs": server }), new Lan()]
  const [file, address] = [(name: string) => join(project, name), lan.nextAddress()]
  const env = { GAME_BACKEND_TOKEN: token, XDG_STATE_HOME: file("state"), GAME_WARM_UP: "0" }
  const node = await lan.start({
    address,
    command: command === "play" ? ["play", file("game.mjs"), "--headless"] : ["serve", "--game", file("game.mjs")],
    args: [
      ["--server", file("server.mjs"), "--data-dir", file("data"), "--log-file", file("log")],
      command === "runners" ? ["--storage", "embedded"] : [],
      isGuarded ? ["--trust-proxy", "--operator-token", operatorToken] : []
    ].flat(),
    env
  })
  await eventually("a ready server", async () => (await fetch(`${node.url}/ready`)).ok || null)
  const owner = { "hostless-key": new URL(node.page).hash.replace("#key=", "") }
  return { command, node, lan, file, env, owner, rooms: connectRooms({ url: node.page, token }) }
}

type Studio = Awaited<ReturnType<typeof start>>

export const checkAccess = async ({ node, owner }: Studio) => {
  const others = [{}, owner, bearer(owner["hostless-key"]), bearer(operatorToken), { "hostless-key": operatorToken }]
  const paths = Object.keys(openApi().paths)
  assert.equal(paths.length, 14)
  for (const path of [...paths, "/api/backend/openapi.json"]) {
    for (const headers of others) {
      const response = await fetch(node.url + path, { method: paths.includes(path) ? "POST" : "GET", headers })
      assert.deepEqual([response.status, (await response.json()).reason], [401, "unauthorized"], path)
    }
  }
  const get = (path: string) => fetch(node.url + path, { headers: bearer(token) })
  assert.deepEqual(await (await get("/api/backend/openapi.json")).json(), JSON.parse(JSON.stringify(openApi())))
  assert.equal((await get("/api/status")).status, 401)
}

export const checkBadInput = async ({ node, rooms }: Studio) => {
  const room = { id: (await rooms.create({ seats: [{ account: "cy" }] })).id }
  const cases: ReadonlyArray<readonly [call: string, body: unknown, field: string]> = [
    ["create", "{", "body"],
    ["create", "[]", "body"],
    ["create", "[".repeat(9_999), "body"],
    ["create", "{\"__proto__\":{}}", "body"],
    ["create", {}, "seats"],
    ["create", { seats, id: "main" }, "id"],
    ["create", { seats, id: "match-7" }, "id"],
    ["create", { seats: [{ account: 7 }] }, "seats.0.account"],
    ["create", { seats: [{ account: "a", name: "" }] }, "seats.0.name"],
    ["create", { seats: [...seats, { account: "third" }] }, "seats"],
    ["create", { seats, options: { size: {} } }, "options.size"],
    ["create", { ...room, seats }, "id"],
    ["list", { limit: 0 }, "limit"],
    ["list", { status: "won" }, "status"],
    ["list", { after: "" }, "after"],
    ["read", { id: "x".repeat(33) }, "id"],
    ["read", { id: "nowhere" }, "id"],
    ["read", { ...room, player: 2 }, "player"],
    ["send", { ...room, command: { coins: 1 } }, "key"],
    ["send", { ...room, command: { coins: 1 }, key: "\ud800" }, "key"],
    ["send", { ...room, key: "k" }, "command"],
    ["send", { ...room, command: { coins: "1" }, key: "k" }, "command"],
    ["send", { ...room, command: "x".repeat(20_000), key: "k" }, "command"],
    ["remove", { ...room, player: 0.5 }, "player"],
    ["end", { ...room, winner: "nobody" }, "winner"],
    ["end", { ...room, scores: [{ player: 1 }] }, "scores.0.score"],
    ["delete", {}, "id"],
    ["resume", { ...room, state: 1 }, "state"],
    ["export", { id: null }, "id"],
    ["import", { file: "{}" }, "file"],
    ["import", { file: "x".repeat(17 * 2 ** 20) }, "body"],
    ["erase", { account: "" }, "account"],
    ["erase", { account: "cy", dry_run: true }, "dry_run"],
    ["recordings", { id: "" }, "id"],
    ["recording", { id: "nowhere" }, "id"],
    ["recording", { ...room, key: "none" }, "key"],
    ["constructor", {}, "path"]
  ]
  for (const [call, given, field] of cases) {
    const body = typeof given === "string" ? given : JSON.stringify(given)
    const response = await fetch(`${node.url}/api/backend/${call}`, { method: "POST", headers: bearer(token), body })
    const answer = await response.json()
    assert.deepEqual([Math.floor(response.status / 100), answer.field], [4, field], `${call}: ${answer.detail}`)
  }
}

export const checkCalls = async ({ file, node, rooms }: Studio) => {
  const ids = [id, ...Array.from({ length: 11 }, (_, n) => uuidOf(n))]
  await Promise.all(ids.map((one) => rooms.create({ id: one, seats })))
  assert.deepEqual(await rooms.create({ id, seats }), { id, isRepeat: true })
  await eventually("twelve matches", async () => (await rooms.list(seats[0])).rooms.length === 12 || null)
  await Promise.all([..."abcdeabcde"].map((key) => rooms.send(id, { coins: 1 }, { key })))
  await assert.rejects(rooms.send(id, { coins: -1 }, { key: "f" }), { reason: "refused", message: "No debts." })
  await assert.rejects(rooms.send(id, { coins: 13 }, { key: "g" }), { reason: "failed" })
  const { key } = (await rooms.recordings()).recordings[0]!
  assert.equal(JSON.parse(await rooms.recording(id, { key })).failure.rule, "onCommand")

  const rules = (await import(pathToFileURL(file("game.mjs")).href)).default
  const ada = await connect({
    game: rules,
    url: node.page,
    room: id,
    token: "account-ada",
    WebSocket: WebSocket as never
  })
  await ada.moves.mail().finally(() => ada.close())
  await eventually("the hook's answer", async () => (await rooms.read(id)).effects.length === 0 || null)
  assert.equal((await rooms.read(id, { player: "account-bo" })).view, 105)
  await rooms.end(id, { winner: "account-bo" })
  assert.equal((await rooms.read(id)).winner, 2)

  // A client that is derived from the definition checks the answers against it.
  await Effect.gen(function*() {
    const transformClient = HttpClient.mapRequest(HttpClientRequest.bearerToken(token))
    const client = yield* HttpApiClient.make(api, { baseUrl: node.url, transformClient })
    yield* client.list({ payload: {} })
    yield* client.recordings({ payload: {} })
    yield* client.recording({ payload: { id } })
    yield* client.read({ payload: { id } })
    yield* client.read({ payload: { id, player: 1 } })
    yield* client.import({ payload: { ...yield* client.export({ payload: { id } }), id: uuidOf("copy") } })
    yield* client.delete({ payload: { id: uuidOf("0") } })
    assert.equal((yield* Effect.flip(client.erase({ payload: seats[0] })))._tag, "RoomsError")
    assert.equal((yield* client.erase({ payload: { ...seats[0], force: true } })).rooms.length, 12)
  }).pipe(Effect.provide(FetchHttpClient.layer), Effect.runPromise)
  await assert.rejects(rooms.read(id), { reason: "not-found" })
  assert.deepEqual(await rooms.recordings(), { recordings: [] })

  const log = () => readFileSync(file("log"), "utf8")
  await eventually("the audit log", async () => log().includes("\"force\":true") || null)
  for (const line of [/unlucky for #/, /No mailbox for #/, /"by":"hook"/]) assert.match(log(), line)
  assert.doesNotMatch(log(), /account-(ada|bo)/)
}

export const checkOperator = async ({ command, env, lan, node, owner, rooms }: Studio) => {
  const { id: doomed } = await rooms.create({ seats: [{ account: "cy" }] })
  const place = ["--ip", lan.nextAddress(), "--cluster", lan.cluster, "--discovery-port", `${lan.discoveryPort}`]
  const listed = await run(["rooms", ...place], { XDG_STATE_HOME: env.XDG_STATE_HOME })
  // Runners keep no main room, and their other rooms may be asleep by now.
  assert.match(listed.stdout, command === "play" ? /main/ : /uuid--|-0000-|No room is open/, listed.stderr)
  assert.equal((await fetch(`${node.url}/api/rooms/${doomed}`, { method: "DELETE", headers: owner })).status, 204)
  await eventually(
    "the room's end",
    () => rooms.read(doomed).then(() => null, ({ reason }) => reason === "not-found" || null)
  )
  assert.deepEqual(JSON.parse((await run(["rooms", "read", doomed, "--json"], env)).stdout).reason, "not-found")
}

export const checkCommands = async ({ env, file }: Studio) => {
  const lines: ReadonlyArray<readonly [line: string, output: RegExp]> = [
    [`create --id ${uuidOf("cli")} --account 17 --account list`, /^0 Created room 636c69[-0]{30}/],
    [
      `send ${uuidOf("cli")} --command {"coins":3} --key order-1 --json`,
      /^0 {\s+"id": "636c69[-0]{30}",\s+"isRepeat": false/
    ],
    [`send ${uuidOf("cli")} --command {"coins":13} --key order-2`, /^1 /],
    [`recordings`, /^0 .*636c69[-0]{30} .* onCommand +Error: unlucky/s],
    [`recording ${uuidOf("cli")} --out ${file("bug.hostless-recording")}`, /^0 Wrote/],
    [`list --account 17`, /^0 .*636c69[-0]{30} .* 17, list/s],
    [`read ${uuidOf("cli")} --seat 1`, /^0 .*"view": 3/s],
    [`resume ${uuidOf("cli")} --state {}`, /^1 hostless: Only a suspended/],
    [`remove ${uuidOf("cli")} --account list`, /^0 Removed/],
    [`end ${uuidOf("cli")} --winner 17 --draw`, /^1 Give only one of/],
    [`end ${uuidOf("cli")} --winner 17`, /^0 Ended/],
    [`export ${uuidOf("cli")} --out ${file("game.mjs")}`, /^1 .* is not an exported room/],
    [`export ${uuidOf("cli")} --out ${file("room.json")}`, /^0 Wrote/],
    [`--json delete ${uuidOf("cli")}`, /^1 Put the options after "hostless rooms delete"/],
    [`delete ${uuidOf("cli")}`, /^0 Deleted room/],
    [`import ${file("room.json")} --id ${uuidOf("again")}`, /^0 Imported room 61676169-6e[-0]{25}/],
    [`erase 17 --dry-run`, /^0 .*61676169-6e[-0]{25} .*Dry run: 1 room would be deleted.*Backups/s]
  ]
  for (const [line, output] of lines) {
    const { code, stderr, stdout } = await run(["rooms", ...line.split(" ")], env)
    assert.match(`${code} ${stdout}${stderr}`, output)
  }
}
