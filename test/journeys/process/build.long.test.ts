/** `hostless build` on the command line. `test/journeys/browser/tab*.test.ts` play what it writes. */
import { strict as assert } from "node:assert"
import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { root } from "./commands.ts"
import { gameFile } from "./gameFile.ts"
import { run, temporaryDirectory } from "./nodes.ts"

const read = (...path: ReadonlyArray<string>): string => readFileSync(join(...path), "utf8")
const foldersOf = (site: string): Array<string> => readdirSync(site).filter((name) => name.startsWith("hostless-"))
const ledger = read(root, "test/journeys/browser/fixture/ledger/game.js")

test("names no server by default, and replaces only its own earlier build", async () => {
  const out = temporaryDirectory()
  const first = await run(["build", "gather", "--out", out])
  assert.match(first.stderr, /No relay is named/)
  assert.deepEqual(JSON.parse(read(out, "hostless.json")), { game: "gather", relays: [], iceServers: [] })

  writeFileSync(join(out, "CNAME"), "game.example")
  const servers = ["--relay", "wss://a.example", "--relay", "./meet", "--stun", "stun:b.example:3478"]
  const second = await run(["build", "pong", "--out", out, ...servers])
  assert.deepEqual([second.code, second.stderr], [0, ""])
  assert.deepEqual(JSON.parse(read(out, "hostless.json")), {
    game: "pong",
    relays: ["wss://a.example", "./meet"],
    iceServers: [{ urls: "stun:b.example:3478" }]
  })
  assert.deepEqual([foldersOf(out).length, read(out, "CNAME")], [1, "game.example"])
})

test("warns that private views hide nothing", async () => {
  const secret =
    "PrivateView: Schema.Int, privateView: (state) => state.hash, View: Schema.Int, view: (state) => state.tick"
  const out = temporaryDirectory()
  const { code, stderr } = await run([
    "build",
    gameFile(ledger.replace("version: 1", secret)),
    "--out",
    out
  ])
  assert.equal(code, 0, stderr)
  assert.match(stderr, /ledger has private views, but they hide nothing here/)
})

test.each([
  [["gather", "--relay", "relay.example"], /--relay takes a URL such as wss:/],
  [["gather", "--stun", "https://stun.example"], /--stun takes a URL such as stun:/],
  [["gather", "--scene", "scene.js"], /gather has its own scene/],
  [["gather", "--app", "missing"], /There is no index\.html in missing/],
  [["gather", "--replicas", "0"], /--replicas must be a whole number of at least 1, or "all"/],
  [["gahter"], /Unknown game "gahter"/]
])("refuses %j", async (args, message) => {
  const out = join(temporaryDirectory(), "site")
  const { code, stderr } = await run(["build", ...args, "--out", out])
  assert.match(stderr, message)
  assert.deepEqual([code, existsSync(out)], [1, false])
})

test.each([
  [`import "node:os"`, /imports "node:os".*install --save-dev vite/],
  [`import { HashMap } from "effect"`, /import HashMap from "effect", which the Worker does not provide/],
  [`const load = () => import("./later.js")`, /import ".\/later.js" dynamically/]
])("refuses rules that a browser could not load: %s", async (line, message) => {
  const { code, stderr } = await run(["build", gameFile(`${line}\n${ledger}`), "--out", temporaryDirectory()])
  assert.match(stderr, message)
  assert.equal(code, 1)
})

test("the page is built for production, although tests run with NODE_ENV=test", () => {
  const assets = join(root, "dist/web/assets")
  assert.deepEqual(readdirSync(assets).filter((name) => read(assets, name).includes("Download the React DevTools")), [])
})

test("leaves a directory with other files alone", async () => {
  const out = temporaryDirectory()
  writeFileSync(join(out, "index.html"), "mine")
  const { code, stderr } = await run(["build", "gather", "--out", out])
  assert.match(stderr, /is not empty, and holds no earlier build/)
  assert.deepEqual([code, readdirSync(out), read(out, "index.html")], [1, ["index.html"], "mine"])
})

test("leaves out an app's hidden files and the links that lead out of it, and names them", async () => {
  const [app, out] = [temporaryDirectory(), temporaryDirectory()]
  for (const name of ["index.html", ".env"]) writeFileSync(join(app, name), "text")
  writeFileSync(join(out, ".env"), "from an earlier build")
  symlinkSync(join(root, "package.json"), join(app, "outside.json"))
  const { code, stderr } = await run(["build", "gather", "--app", app, "--out", out])
  assert.equal(code, 0, stderr)
  assert.match(stderr, /Hidden files were left out: \.env\..*left out: outside\.json.*already holds \.env/s)
  assert.deepEqual([read(out, ".env"), existsSync(join(out, "outside.json"))], ["from an earlier build", false])
})
