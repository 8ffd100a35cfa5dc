/** The backend's routes and the hooks' client under the Vite plugin. */
import { copyFileSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { createServer } from "vite"
import { expect, onTestFinished, test } from "vitest"
import { connectRooms } from "../../../dist/server/index.js"
import { hostless } from "../../../dist/tools/vite/index.js"
import { root } from "./commands.ts"
import { eventually, temporaryDirectory } from "./nodes.ts"
import { examples } from "./packedProject.ts"

const token = "a-token-for-development"
const rematchId = crypto.randomUUID()

const hooks = `
import { defineServer } from "hostless/server"
export default defineServer({
  onAuth: ({ token }) => ({ id: token }),
  onMatchEnd: ({ players }, { rooms }) =>
    rooms.create({ id: "${rematchId}", seats: players.map(({ id }) => ({ account: id })) })
})`

test("the dev server serves the backend on its own port, across a failover", async () => {
  const project = temporaryDirectory()
  mkdirSync(join(project, "node_modules"))
  symlinkSync(root, join(project, "node_modules/hostless"))
  for (const name of ["effect", "chess.js"]) {
    symlinkSync(join(root, "node_modules", name), join(project, "node_modules", name))
  }
  copyFileSync(join(examples, "chess/game.ts"), join(project, "game.ts"))
  writeFileSync(join(project, "server.js"), hooks)
  writeFileSync(join(project, ".env.local"), `GAME_BACKEND_TOKEN=${token}\n`)
  const plugin = hostless({ game: "game.ts", server: "server.js", nodes: 2 })
  const vite = await createServer({
    root: project,
    logLevel: "error",
    plugins: [plugin],
    server: { host: "127.0.0.1" }
  })
  onTestFinished(() => vite.close())
  const url = (await vite.listen()).resolvedUrls!.local[0]!

  expect((await fetch(`${url}api/backend/list`, { method: "POST", body: "{}" })).status).toBe(401)
  const rooms = connectRooms({ url, token })
  const { id } = await rooms.create({ seats: [{ account: "ada" }, { account: "bo" }], start: true })
  await eventually(
    "the second node's copy",
    () => connectRooms({ url: plugin.api.nodes()[1]!.url, token }).read(id).catch(() => null)
  )
  await rooms.send(id, { account: "bo", extraDays: 1 }, { key: "order" })
  await plugin.api.kill()
  expect((await rooms.read(id)).state).toMatchObject({ extraDays: { 2: 1 } })
  await rooms.end(id, { winner: "bo" })
  const rematch = await eventually("the hook's room", () => rooms.read(rematchId).catch(() => null))
  expect(rematch.players.map(({ account }) => account)).toEqual(["ada", "bo"])
})
