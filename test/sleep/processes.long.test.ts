/** Sleeping rooms with real servers, a real disk and the public client. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../src/client/index.ts"
import { statusOf } from "../backend/project.ts"
import { projectWith } from "../process/gameFile.ts"
import { eventually, Lan, now, RealNode, sleep, temporaryDirectory } from "../process/nodes.ts"

const game = (version: number) =>
  `import { Schema } from "effect"
import { define, emit, setDeadline } from "hostless/games"
export default define({
  name: "post", version: ${version}, tickRate: 10, ordering: "tick", seats: { min: 1, max: 2 },
  lifetime: { roomMs: 30 * 86400000 },
  ${version === 2 ? "migrations: { 1: (old) => ({ ...old, version: 2 }) }," : ""}
  State: Schema.Struct({ version: Schema.Literal(${version}), moves: Schema.Int, fired: Schema.Int }),
  Input: Schema.Null, Action: Schema.Int, Effect: Schema.Int,
  initial: () => ({ version: ${version}, moves: 0, fired: 0 }),
  join: (state) => state, leave: (state) => state, step: (state) => state,
  onAction: (state, withinMs) => setDeadline({ ...state, moves: state.moves + 1 }, withinMs),
  onDeadline: (state) => emit({ ...state, fired: state.fired + 1 }, state.moves),
  view: (state) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
})`

const server = `import { appendFileSync } from "node:fs"
import { defineServer } from "hostless/server"
export default defineServer({
  onAuth: ({ token }) => ({ id: token }),
  onEffect: (_, { key, room }) => appendFileSync(process.env.TURNS, room + " " + key + "\\n")
})`

const deploy = (...flags: ReadonlyArray<string>) => {
  const project = projectWith({ "1.mjs": game(1), "2.mjs": game(2), "server.mjs": server })
  const [lan, data] = [new Lan(), temporaryDirectory()]
  const addresses = [1, 2, 3].map(() => lan.nextAddress())
  const turns = join(data, "turns")
  const files = (at: number) =>
    readdirSync(join(data, `${at}`, "sleeping", "post")).filter((name) => name.endsWith(".room"))
  return {
    files,
    start: (at: number, version: number, more = ["--data-dir", join(data, `${at}`)], suffix = "") =>
      new RealNode(`${at}`, addresses[at]!, [
        "serve",
        "--game",
        join(project, `${version}.mjs`),
        "--server",
        join(project, "server.mjs"),
        "--ip",
        addresses[at]!,
        "--http-port",
        "0",
        "--discovery-port",
        `${lan.discoveryPort}`,
        "--cluster",
        lan.cluster + suffix,
        ...flags,
        ...more
      ], { TURNS: turns }).up(),
    join: async ({ page }: RealNode, version: number, token: string, room: string) => {
      const game = (await import(pathToFileURL(join(project, `${version}.mjs`)).href)).default
      return connect({ game, url: page, token, room, WebSocket: WebSocket as never, timeoutMs: 60_000 })
    },
    /** The room of each notification. One that was repeated with its key counts once. */
    notified: () =>
      [...new Set(existsSync(turns) ? readFileSync(turns, "utf8").trim().split("\n") : [])]
        .map((line) => line.split(" ")[0]).sort()
  }
}

const asleep = (...nodes: ReadonlyArray<RealNode>) =>
  eventually(
    "only the main room to be awake",
    async () => (await Promise.all(nodes.map(statusOf))).every((status) => status?.rooms.length === 1) || null,
    { timeoutMs: 60_000 }
  )

test("a match outlives kill -9 and an update, and its deadline fires once", async () => {
  const { files, join, notified, start } = deploy()
  const first = await start(0, 1)
  const [bo, ann] = [await join(first, 1, "bo", "späť"), await join(first, 1, "ann", "späť")]
  const other = await join(first, 1, "ann", "other")
  await Promise.all([ann.send(15_000), other.send(86_400_000)])
  const dueAt = now() + 15_000
  for (const room of [ann, bo, other]) room.close()
  await asleep(first)
  await first.kill()
  assert.deepEqual([files(0).length, notified()], [2, []])

  await sleep(dueAt - now())
  const second = await start(0, 2)
  await eventually("the notification", async () => notified().length > 0 || null)
  await asleep(second)
  await second.kill()

  const third = await start(0, 2)
  const [back, later] = [await join(third, 2, "ann", "späť"), await join(third, 2, "ann", "other")]
  assert.deepEqual([back.seat, back.view, later.view.moves], [2, { version: 2, moves: 1, fired: 1 }, 1])
  assert.deepEqual([notified(), files(0).filter((name) => name.includes(".v1.")).length], [["späť"], 2])
  for (const room of [back, later]) room.close()
  await asleep(third)
  const woken = await join(third, 2, "ann", "other")
  woken.close()
})

test("with Raft, a server that starts empty fires the deadline of a host that was killed", async () => {
  const { files, join, notified, start } = deploy("--election", "raft")
  const members = (node: RealNode, count: number) =>
    eventually(`${count} voters`, async () => (await statusOf(node))?.election.voters.length === count || null)
  const first = await start(0, 1)
  const ann = await join(first, 1, "ann", "den")
  await ann.send(25_000)
  ann.close()
  await asleep(first)
  const others = await Promise.all([start(1, 1), start(2, 1)])
  await members(first, 3)
  assert.deepEqual([files(1).length, files(2).length], [1, 1])
  await first.kill()
  await eventually("the notification", async () => notified().length > 0 || null, { timeoutMs: 60_000 })
  const again = await start(0, 1)
  const back = await join(again, 1, "ann", "den")
  assert.deepEqual([back.seat, back.view.fired, notified()], [1, 1, ["den"]])
  back.close()
  await asleep(again, ...others)
})

test("a server warns of matches that it cannot keep, and sets another cluster's aside", async () => {
  const { files, join, start } = deploy()
  const diskless = await start(0, 1, [])
  assert.match(diskless.stderr, /without --data-dir its matches do not survive a restart/)
  await diskless.kill()

  const first = await start(0, 1)
  ;(await join(first, 1, "ann", "den")).close()
  await asleep(first)
  await first.kill()
  const other = await start(0, 1, undefined, "other")
  assert.match(other.stderr, /sleeping.post was saved in cluster/)
  assert.deepEqual(files(0), [])
  await other.kill()
  await start(0, 1)
  assert.lengthOf(files(0), 1)
})
