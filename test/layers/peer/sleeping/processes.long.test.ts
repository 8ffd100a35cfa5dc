/** Sleeping rooms with a real server, a real disk and the public client. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../../src/browser/client/index.ts"
import { projectWith } from "../../../journeys/process/gameFile.ts"
import { eventually, Lan, now, RealNode, sleep, temporaryDirectory } from "../../../journeys/process/nodes.ts"
import { withoutMajority } from "../../../journeys/process/peers.ts"
import { statusOf } from "../../hosting/backend/project.ts"

const game = (version: number) => `import { game, move, Schema } from "hostless/games"
export default game({
  name: "post", version: ${version}, tickRate: 10, players: { max: 2 },
  lifetime: { roomMs: 30 * 86400000 },
  ${version === 2 ? "migrations: { 1: (old) => ({ ...old, version: 2 }) }," : ""}
  State: Schema.Struct({ version: Schema.Literal(${version}), moves: Schema.Int, fired: Schema.Int }),
  Effect: Schema.Int,
  setup: () => ({ version: ${version}, moves: 0, fired: 0 }),
  moves: { play: move(Schema.Int, (state, withinMs, ctx) => { state.moves++; ctx.after(withinMs, "turn") }) },
  timers: { turn: (state, ctx) => { state.fired++; ctx.emit(state.moves) } }
})`

const server = `import { appendFileSync } from "node:fs"
import { defineServer } from "hostless/server"
export default defineServer({
  onAuth: ({ token }) => ({ id: token }),
  onEffect: (_, { key, room }) => appendFileSync(process.env.TURNS, room + " " + key + "\\n")
})`

const deploy = () => {
  const project = projectWith({ "1.mjs": game(1), "2.mjs": game(2), "server.mjs": server })
  const [lan, data] = [new Lan(), temporaryDirectory()]
  const address = lan.nextAddress()
  const turns = join(data, "turns")
  const files = () => readdirSync(join(data, "server", "sleeping", "post")).filter((name) => name.endsWith(".room"))
  const gameOf = async (version: number) => (await import(pathToFileURL(join(project, `${version}.mjs`)).href)).default
  return {
    files,
    gameOf,
    start: (version: number, more = ["--data-dir", join(data, "server")], suffix = "", ...flags: Array<string>) =>
      new RealNode("server", address, [
        "serve",
        ...withoutMajority,
        ...flags,
        "--game",
        join(project, `${version}.mjs`),
        "--server",
        join(project, "server.mjs"),
        "--ip",
        address,
        "--http-port",
        "0",
        "--discovery-port",
        `${lan.discoveryPort}`,
        "--cluster",
        lan.cluster + suffix,
        ...more
      ], { TURNS: turns }).up(),
    join: async ({ page }: RealNode, version: number, token: string, room: string) => {
      const game = await gameOf(version)
      return connect({ game, url: page, token, room, WebSocket: WebSocket as never, timeoutMs: 60_000 })
    },
    /** The room of each notification. One that was repeated with its key counts once. */
    notified: () =>
      [...new Set(existsSync(turns) ? readFileSync(turns, "utf8").trim().split("\n") : [])]
        .map((line) => line.split(" ")[0]).sort()
  }
}

const asleep = (node: RealNode) =>
  eventually(
    "only the main room to be awake",
    async () => (await statusOf(node))?.rooms.length === 1 || null,
    { timeoutMs: 60_000 }
  )

test("a match outlives kill -9 and an update, and its deadline fires once", async () => {
  const { files, join, notified, start } = deploy()
  const first = await start(1)
  const [bo, ann] = [await join(first, 1, "bo", "späť"), await join(first, 1, "ann", "späť")]
  const other = await join(first, 1, "ann", "other")
  await Promise.all([ann.moves.play(15_000), other.moves.play(86_400_000)])
  const dueAt = now() + 15_000
  for (const room of [ann, bo, other]) room.close()
  await asleep(first)
  await first.kill()
  assert.deepEqual([files().length, notified()], [2, []])

  await sleep(dueAt - now())
  const second = await start(2)
  await eventually("the notification", async () => notified().length > 0 || null)
  await asleep(second)
  await second.kill()

  const third = await start(2)
  const [back, later] = [await join(third, 2, "ann", "späť"), await join(third, 2, "ann", "other")]
  assert.deepEqual([back.seat, back.view, later.view.moves], [2, { version: 2, moves: 1, fired: 1 }, 1])
  assert.deepEqual(notified(), ["späť"])
  for (const room of [back, later]) room.close()
  await asleep(third)
  const woken = await join(third, 2, "ann", "other")
  woken.close()
  await third.kill()

  const undone = await start(1, undefined, "", "--undo-version", "2")
  for (const name of ["späť", "other"]) {
    const room = await join(undone, 1, "ann", name)
    assert.include(room.view, { version: 1, moves: 1 })
    room.close()
  }
})

test("a server warns of matches that it cannot keep, and sets another cluster's aside", async () => {
  const { files, join, start } = deploy()
  const diskless = await start(1, [])
  assert.match(diskless.stderr, /without --data-dir its matches do not survive a restart/)
  await diskless.kill()

  const first = await start(1)
  ;(await join(first, 1, "ann", "den")).close()
  await asleep(first)
  await first.kill()
  const other = await start(1, undefined, "other")
  assert.match(other.stderr, /sleeping.post was saved in cluster/)
  assert.deepEqual(files(), [])
  await other.kill()
  await start(1)
  assert.lengthOf(files(), 1)
})
