/** A backend's calls over HTTP, while real servers and runners are killed. */
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { connectRooms, type RoomsFailure } from "../../../src/server/index.ts"
import { roomOf } from "../../layers/hosting/backend/api/ids.ts"
import { statusOf } from "../../layers/hosting/backend/project.ts"
import { contains } from "../../matrix/backendTraces.ts"
import { projectWith } from "./gameFile.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, RealNode, temporaryDirectory } from "./nodes.ts"
import { listed } from "./peers.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const files = {
  "game.mjs": `import { game, Schema } from "hostless/games"
export default game({
  name: "shop", tickRate: 1, players: { max: 2 }, lifetime: { roomMs: 86_400_000 },
  State: Schema.Array(Schema.Int), Command: Schema.Int,
  setup: () => [], view: () => null,
  onCommand: (items, item) => void items.push(item)
})`,
  "server.mjs": "export default { onAuth: ({ token }) => ({ id: token }) }"
}

const [id, account, token] = [roomOf("shop"), "account-of-ada", "the-backend-token-of-this-test-0123456789"]
const patiently = { timeoutMs: 120_000 }

const hostsRoom = async ({ page, url }: RealNode): Promise<boolean> => {
  const headers = { "hostless-key": new URL(page).hash.replace("#key=", "") }
  return /^hostless_runner_rooms(\{.*\})? 1$/m.test(await (await fetch(`${url}/metrics`, { headers })).text())
}

const deploy = async (storage: string | null) => {
  const [project, lan] = [projectWith(files, "pg"), new Lan()]
  const machines = [0, 1, 2].map(() => ({ ip: lan.nextAddress(), disk: temporaryDirectory() }))
  const nodes: Array<RealNode> = []
  const start = async (at: number): Promise<void> => {
    const { disk, ip } = machines[at]!
    const args = [
      ...`serve --ip ${ip} --http-port 0 --cluster ${lan.cluster}`.split(" "),
      ...["game", "server"].flatMap((name) => [`--${name}`, join(project, `${name}.mjs`)]),
      ...storage === null
        ? [
          ...`--control-port 50010 --discovery-port ${lan.discoveryPort}`.split(" "),
          ...listed(machines.map((peer) => peer.ip)),
          "--data-dir",
          disk
        ]
        : ["--storage", storage]
    ]
    nodes[at] = await new RealNode(ip, ip, args, { ...relaxed(), GAME_BACKEND_TOKEN: token }).up()
  }
  const statuses = () => Promise.all(nodes.map(statusOf))
  const settle = () =>
    eventually("one cluster", async () =>
      (await statuses()).every((one) =>
        storage === null
          ? one?.waitsFor === null && one.election.voters.length === 3
          : one?.sharding.isReady && one.sharding.runners.length === 3
      ) || null, patiently)
  const host = () =>
    eventually("the room's host", async () => {
      const at = storage === null
        ? (await statuses()).findIndex((one) => one?.role === "host")
        : (await Promise.all(nodes.map(hostsRoom))).indexOf(true)
      return at < 0 ? null : at
    }, patiently)
  await Promise.all([0, 1, 2].map(start))
  await settle()
  const rooms = (at: number) => {
    const running = nodes.filter((node) => node.running)
    return connectRooms({ url: running.map((_, next) => running[(at + next) % running.length]!.url), token })
  }
  return { host, machines, nodes, rooms, settle, start }
}

const sendAll = async ({ host, nodes, rooms, settle, start }: Awaited<ReturnType<typeof deploy>>): Promise<void> => {
  await rooms(0).create({ id, seats: [{ account }] })
  const deliver = (item: number, at: number): Promise<unknown> =>
    rooms(at).send(id, item, { key: `order ${item}` })
      .catch((error: RoomsFailure) => error.reason === "unavailable" ? deliver(item, at) : Promise.reject(error))
  let next = 0
  for (const last of [333, 666, 1_000]) {
    await deliver(0, 0)
    const victim = await host()
    await Promise.all(Array.from({ length: 8 }, async () => {
      while (next < last) {
        const item = next++
        await Promise.all([deliver(item, item), deliver(item, item + 1), item === last - 150 && nodes[victim]!.kill()])
      }
    }))
    await start(victim)
    await settle()
  }
  const items = (await rooms(0).read(id)).state as ReadonlyArray<number>
  assert.deepEqual(items.toSorted((a, b) => a - b), Array.from({ length: 1_000 }, (_, item) => item))
}

test("three servers apply 1,000 commands once each, and an erase leaves the account in no file", async () => {
  const cluster = await deploy(null)
  await sendAll(cluster)
  const found = () =>
    cluster.machines.flatMap(({ disk }) => readdirSync(disk, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile()).map(({ name, parentPath }) => join(parentPath, name))
      .filter((path) => contains(readFileSync(path), account))
  /** A file may be removed while it is being searched. */
  const search = () => Promise.resolve().then(found).catch(() => null)
  await eventually("sleep", async () => (await search())?.some((path) => path.includes("sleeping")) || null, {
    everyMs: 3_000
  })

  await cluster.nodes[0]!.kill()
  const { goneAtMs } = await cluster.rooms(0).erase(account, { force: true })
  await cluster.start(0)
  await eventually("clean disks", async () => (await search())?.length === 0 || null, {
    everyMs: 3_000,
    timeoutMs: goneAtMs! - Date.now()
  })
}, 600_000)

test.skipIf(!hasPostgres)("three runners apply 1,000 commands once each (skipped without PostgreSQL)", async () => {
  await sendAll(await deploy((await postgres()).url))
}, 600_000)
