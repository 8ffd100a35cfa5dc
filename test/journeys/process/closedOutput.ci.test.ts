import { join } from "node:path"
import { assert, test } from "vitest"
import { projectWith } from "./gameFile.ts"
import { eventually, Lan, Run } from "./nodes.ts"

const files = {
  "game.mjs": `import { game, Schema } from "hostless/games"
    export default game({ name: "still", State: Schema.Struct({}), setup: () => ({}) })`,
  "server.mjs": `export default { routes: { "GET /broken": () => { throw new Error(crypto.randomUUID()) } } }`
}

test("a server whose log nobody reads any more keeps serving, and stops when it is told to", async () => {
  const project = projectWith(files)
  const server = new Run([
    "serve",
    join(project, "game.mjs"),
    `--server=${join(project, "server.mjs")}`,
    `--data-dir=${join(project, "data")}`,
    `--ip=${new Lan().nextAddress()}`,
    "--http-port=0"
  ])
  server.child.stderr!.destroy()
  const url = await eventually("the address", async () => /http:\/\/[\d.:]+/.exec(server.stdout)?.[0] ?? null)
  server.child.stdout!.destroy()
  for (let count = 0; count < 5; count++) assert.strictEqual((await fetch(`${url}/api/game/broken`)).status, 500)
  await eventually("a working server", async () => (await fetch(`${url}/serving`)).ok || null)
  server.signal("SIGTERM")
  assert.strictEqual((await server.end()).code, 0)
})
