/** Accounts, quick match and `--server` with real processes. */
import { once } from "node:events"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import type { Room } from "../../../../src/browser/client/index.ts"
import { BitWriter } from "../../../../src/core/data/codec/Bits.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { decodeBody, encodeBody } from "../../../../src/protocol/Frame.ts"
import { projectWith } from "../../../journeys/process/gameFile.ts"
import { eventually, Lan, run, sleep } from "../../../journeys/process/nodes.ts"
import { deploy, statusOf, tokenOf } from "./project.ts"

/** Journals are bit-packed, so a text may begin at any bit of a byte. */
const isStored = (directory: string, text: string): boolean => {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())
  const bytes = Buffer.concat(files.map(({ name, parentPath }) => readFileSync(join(parentPath, name))))
  return [1, 2, 3, 4, 5, 6, 7, 8].some((shift) => {
    const out = new BitWriter()
    out.bits(0, shift)
    for (const byte of Buffer.from(text)) out.bits(byte, 8)
    return bytes.indexOf(Buffer.from(out.taken().slice(1, -1))) !== -1
  })
}

test.each(["peers", "runners"] as const)("%s: nothing without a token, and no token anywhere", async (shape) => {
  const cluster = await deploy(shape)
  const traffic: Array<Buffer> = []
  let opened: ConstructorParameters<typeof WebSocket> | undefined
  class Tapped extends WebSocket {
    constructor(...given: ConstructorParameters<typeof WebSocket>) {
      super(...opened = given)
      this.on("message", (data) => traffic.push(Buffer.from(data as Buffer)))
    }
  }
  const rooms = await Promise.all(
    ["adalovelace", "bo"].map((id, door) => cluster.join(id, door, { room: "den", WebSocket: Tapped as never }))
  )
  onTestFinished(() => rooms.forEach((room) => room.close()))
  const failure = await cluster.join("", 0, { token: `throw-${tokenOf("eve")}` }).catch(({ reason }) => reason)
  assert.equal(failure, "busy")

  const socket = new WebSocket(...opened!)
  const heard: Array<string> = []
  socket.on("message", (data) => heard.push((decodeBody(data as Buffer) as { _tag: string })._tag))
  await once(socket, "open")
  const seat = { token: "a".repeat(32), sender: "b".repeat(32), profile: { name: "Eve", color: "#000000" } }
  const enter = { _tag: "join", version: protocolVersion, subscription: 1, room: "den", seat }
  for (const message of [enter, { _tag: "sign-in", token: "forged", room: "den" }, { ...enter, seat: null }]) {
    socket.send(encodeBody(message, "msgpack"))
  }
  await sleep(2_500)
  socket.close()
  assert.deepEqual(heard, ["welcome", "refused", "signed-out"])
  for (const path of ["api/status", "api/rooms", "api/trace", "metrics"]) {
    assert.equal((await fetch(`${cluster.doors[0]!.url}/${path}`)).status, 401, path)
  }

  const nodes = [...new Set([...cluster.hosts, ...cluster.doors])]
  const traces = await Promise.all(nodes.map(async ({ page, url }) => {
    const headers = { "hostless-key": new URL(page).hash.replace("#key=", "") }
    return Buffer.from(await (await fetch(`${url}/api/trace`, { headers })).arrayBuffer())
  }))
  const texts = [
    ...nodes.flatMap(({ stderr, stdout }) => [stderr, stdout]),
    JSON.stringify(await Promise.all(nodes.map(statusOf)))
  ]
  const everything = Buffer.concat([...traffic, ...traces, ...texts.map((text) => Buffer.from(text))]).toString(
    "latin1"
  )
  assert.include(everything, "cannot verify [token]")
  assert.notInclude(everything, "secret-")
  assert.deepEqual(["adalovelace", tokenOf("").slice(8)].map((text) => isStored(cluster.data, text)), [true, false])
})

test("sixty clients at two gateways get 30 full rooms, and one room each if a runner is killed", async () => {
  const cluster = await deploy("runners")
  const ask = async (prefix: string) => {
    const rooms = await Promise.all(
      Array.from({ length: 60 }, (_, at) => cluster.join(`${prefix}${at}`, at, { quickMatch: true }))
    )
    onTestFinished(() => rooms.forEach((room) => room.close()))
    return rooms
  }
  const seatsOf = (rooms: ReadonlyArray<Room>) => rooms.map(({ id, seat }) => `${id} ${seat}`).sort()
  const present = async () =>
    (await Promise.all(cluster.hosts.filter(({ running }) => running).map(statusOf))).flatMap((status) =>
      status.players
    )
      .map(({ room, seat }) => `${room} ${seat}`).sort()

  const first = await ask("a")
  assert.equal(new Set(first.map(({ id }) => id)).size, 30)
  await eventually("full rooms", async () => first.every(({ players }) => players.length === 2) || null)
  assert.deepEqual(await present(), seatsOf(first))

  const statuses = await cluster.ready()
  const owner = cluster
    .hosts[statuses.findIndex(({ rooms }) => rooms.some(({ room }: { room: string }) => room === "main"))]!
  const asking = ask("b")
  await eventually("the first new room", async () => (await present()).length > 60 || null, { everyMs: 10 })
  await owner.kill()
  const all = [...first, ...await asking]
  await eventually("merged rooms", async () => new Set(all.map(({ id }) => id)).size === 60 || null)
  await sleep(2_000)
  assert.deepEqual(await present(), seatsOf(all))
  assert.equal(new Set(seatsOf(all)).size, 120)
})

test("a wrong server file is named before anything starts", async () => {
  const project = projectWith({
    "none.mjs": "export const onAuth = () => {}",
    "typo.mjs": "export default { onMatchEnded() {} }",
    "broken.mjs": "export default {",
    "results.mjs": "export default { onMatchEnd() {} }",
    "auth.mjs": "export default { onAuth() {} }"
  })
  const lan = new Lan()
  const said = async (file: string, ...more: ReadonlyArray<string>) => {
    const { code, stderr } = await run([...lan.headless(), "--server", join(project, file), ...more])
    assert.equal(code, 1)
    return stderr
  }
  assert.match(await said("missing.mjs"), /There is no file .*--server/)
  assert.match(await said("none.mjs"), /no default export/)
  assert.match(await said("typo.mjs"), /onMatchEnded is not a hook/)
  assert.match(await said("broken.mjs"), /Cannot load .*broken/)
  assert.match(await said("results.mjs"), /gather has no matches/)
  assert.match(await said("auth.mjs", "--relay", `ws://${lan.nextAddress()}:1`), /cannot link to browser tabs/)
  const nodes = [await lan.start({ args: ["--server", join(project, "auth.mjs")] }), await lan.start()]
  await eventually(
    "the refusal",
    async () => nodes.some(({ stderr }) => /onAuth of --server o\w+ here/.test(stderr)) || null
  )
})
