/** Real runners whose backend creates matches, and then erases one of their accounts. */
import { readdirSync, readFileSync, statSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/index.ts"
import { uuidOf } from "../../layers/hosting/backend/api/ids.ts"
import { statusOf } from "../../layers/hosting/backend/project.ts"
import { projectWith } from "./gameFile.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, RealNode } from "./nodes.ts"
import { postgres, session } from "./postgres.ts"

export const [erased, kept] = ["erased-7f3a@example.com", "kept-91c2@example.com"]
const token = "a-backend-token-of-sufficient-length"

const gameOf = (hasLifetime: boolean): string => `import { game, move, Schema } from "hostless/games"
export default game({
  name: "notes", tickRate: 2, players: { max: 4 },
  State: Schema.Array(Schema.String), Command: Schema.String, Effect: Schema.String,
  ${hasLifetime ? "lifetime: { roomMs: 90 * 86_400_000 }," : ""}
  setup: () => [],
  moves: { play: move(Schema.String, (notes, note, ctx) => (notes.push(note), ctx.emit(note))) },
  onCommand: (notes, note) => void notes.push(note)
})`

/** Each effect sends a command, and then stays unhandled. */
const server = `import { defineServer } from "hostless/server"
export default defineServer({
  onAuth: ({ token }) => ({ id: token }),
  onEffect: (_, { key, room, rooms }) => rooms.send(room, "from the hook", { key }).then(() => new Promise(() => {}))
})`

export const ready = (...nodes: ReadonlyArray<RealNode>) =>
  eventually(
    "ready processes",
    async () => (await Promise.all(nodes.map(statusOf))).every((one) => one?.sharding.isReady) || null,
    { timeoutMs: 120_000 }
  )

export const call = async (node: RealNode, name: string, request: object) => {
  const response = await fetch(new URL(`/api/backend/${name}`, node.page), {
    method: "POST",
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json", connection: "close" },
    body: JSON.stringify(request)
  }).catch(({ cause }) => assert.fail(`${name}: ${cause}\n${node.stderr}`))
  const text = await response.text()
  assert.isTrue(response.ok, text)
  return JSON.parse(text)
}

const idsOf = ({ rooms }: { rooms: ReadonlyArray<{ id: string }> }) => rooms.map(({ id }) => id)

export const project = (hasLifetime: boolean) => {
  const [root, lan] = [projectWith({ "game.mjs": gameOf(hasLifetime), "server.mjs": server }), new Lan()]
  const files = ["--game", join(root, "game.mjs"), "--server", join(root, "server.mjs"), "--http-port", "0"]
  const start = (address: string, ...args: ReadonlyArray<string>) =>
    new RealNode(address, address, [...args, ...files, "--ip", address], { ...relaxed(), GAME_BACKEND_TOKEN: token })
      .up()

  /** The account plays in one room, has left another, and has nothing to do with the third. */
  const play = async (node: RealNode): Promise<void> => {
    const [playing, left, other] = [uuidOf("playing"), uuidOf("left"), uuidOf("other")]
    const seats = [{ account: kept }, { account: erased }]
    for (const id of [playing, left]) await call(node, "create", { id, seats })
    await call(node, "create", { id: other, seats: seats.slice(0, 1) })
    for (const key of "abcdefgh") await call(node, "send", { id: left, command: erased.repeat(30), key })
    await call(node, "remove", { id: left, player: erased })
    const game = (await import(pathToFileURL(join(root, "game.mjs")).href)).default
    const room = await connect({ game, url: node.page, room: playing, token: erased, WebSocket: WebSocket as never })
    await room.moves.play(erased)
    await eventually("the hook's command", async () => (await call(node, "read", { id: playing })).state[1] ?? null)
    assert.deepEqual(idsOf(await call(node, "list", { account: erased })), [playing])
    room.close()
  }

  /** Returns when the bytes are said to be gone. */
  const erase = async (node: RealNode): Promise<number> => {
    const erasure = await call(node, "erase", { account: erased, force: true })
    assert.sameMembers(idsOf(erasure), [uuidOf("left"), uuidOf("playing")])
    assert.deepEqual(idsOf(await call(node, "list", {})).filter((id) => id !== "main"), [uuidOf("other")])
    return erasure.goneAtMs
  }
  return { lan, start, play, erase }
}

export const sleepUntil = (atMs: number) => new Promise((resolve) => setTimeout(resolve, atMs - Date.now()))

export const filesWith = (account: string, directory: string): ReadonlyArray<string> =>
  readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((name) =>
    statSync(join(directory, name)).isFile() && readFileSync(join(directory, name)).includes(account)
  )

/** The tables of 0.4.0, and a role with the grants that it documents. */
const setupOf = (hasLifetime: boolean): string => `
  CREATE ROLE game LOGIN PASSWORD 'secret';
  REVOKE CREATE ON SCHEMA public FROM PUBLIC;
  CREATE TABLE hostless_format AS SELECT 1 AS version;
  CREATE TABLE hostless_registry (cluster text PRIMARY KEY, version bigint NOT NULL, registry jsonb NOT NULL);
  CREATE TABLE hostless_journal (
    cluster text, shard_group text, room text, epoch bigint, seq bigint, is_snapshot boolean,
    shard integer NOT NULL, bytes bytea NOT NULL, written timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (cluster, shard_group, room, epoch, seq, is_snapshot)
  );
  CREATE TABLE hostless_rooms (
    cluster text, shard_group text, room text COLLATE "C", epoch bigint NOT NULL, seq bigint NOT NULL,
    wake_at bigint NOT NULL, accounts text[] NOT NULL, listing bytea NOT NULL, PRIMARY KEY (cluster, shard_group, room)
  );
  GRANT SELECT ON hostless_format TO game;
  GRANT SELECT, INSERT, UPDATE ON hostless_registry TO game;
  GRANT SELECT, INSERT, DELETE ON hostless_journal TO game;
  ${hasLifetime ? "GRANT SELECT, INSERT, UPDATE, DELETE ON hostless_rooms TO game" : ""}`

export const eraseInPostgres = async (hasLifetime: boolean): Promise<void> => {
  const [{ url }, { erase, lan, play, start }] = [await postgres(), project(hasLifetime)]
  const sql = await session(url)
  await sql(setupOf(hasLifetime))
  const tablesWith = async (account: string): Promise<ReadonlyArray<unknown>> => {
    const forms = (["utf8", "hex", "base64"] as const).map((form) => Buffer.from(account).toString(form))
    const found = []
    for (const { name } of await sql("SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'")) {
      const rows = JSON.stringify(await sql(`SELECT one::text FROM ${name} AS one`))
      if (forms.some((form) => rows.includes(form))) found.push(name)
    }
    return found
  }
  const node = await start(lan.nextAddress(), "serve", "--storage", url.replace("ada:", "game:"))
  await ready(node)
  await play(node)
  assert.lengthOf(await tablesWith(erased), hasLifetime ? 2 : 1)
  await sleepUntil(await erase(node))
  assert.deepEqual(await tablesWith(erased), [])
  assert.isNotEmpty(await tablesWith(kept))
}
