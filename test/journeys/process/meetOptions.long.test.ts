/** The flags of `meet` for STUN and TURN, and `--allow-embed` on every command that serves a page. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { siteWith } from "../nat/sites.ts"
import { node, program, Run, run, temporaryDirectory } from "./nodes.ts"
import { invitation } from "./peers.ts"

const secret = "correct-horse-battery"
const meet = ["meet", "--ip", "127.0.0.1", "--port", "0"]
const turn = ["--turn", "turn:127.0.0.1"]

test("meet reads the TURN secret from a file", async () => {
  const file = join(temporaryDirectory(), "secret")
  writeFileSync(file, `${secret}\r\n`)
  const url = await new Run([...meet, "--turn", "TURN://127.0.0.1:3478", "--turn-secret-file", file]).firstLine()
  const response = await fetch(`${url.replace("ws", "http")}turn`)
  assert.deepNestedInclude(await response.json(), { uris: ["turn:127.0.0.1:3478"] })
})

test("meet reads PORT, unless it has --port", async () => {
  const url = await new Run(["meet", "--ip", "127.0.0.1"], { PORT: "0" }).firstLine()
  assert.match(url, /^ws:\/\/127\.0\.0\.1:(?!8090)\d+/)
  assert.match(await new Run(meet, { PORT: "http" }).firstLine(), /^ws:/)
})

test("meet starts for a user without a home directory, as under systemd's DynamicUser", async () => {
  const preload = join(temporaryDirectory(), "homeless.cjs")
  writeFileSync(preload, `require("node:os").homedir = () => { throw new Error("uv_os_homedir returned ENOENT") }`)
  assert.match(await new Run(meet, {}, [node, "--require", preload, program]).firstLine(), /^ws:/)
})

test.each<[ReadonlyArray<string>, string, string?]>([
  [turn, "--turn needs coturn's static-auth-secret"],
  [[], "A TURN secret is set, but no server", secret],
  [turn, "GAME_TURN_SECRET must have 16 to 512", "SECRET"],
  [[...turn, "--turn-secret", secret], "Unknown option --turn-secret"],
  [[...turn, "--turn-secret-file", secret], "Cannot read"],
  [["--turn", "game.example"], "--turn takes a URL", secret],
  [["--stun", "stun:127.0.0.1"], "--stun applies to a page"],
  [["--allow-embed", "https://portal.example"], "--allow-embed applies to a page"],
  [["--allow-embed", "portal.example"], "--allow-embed takes a site"]
])("meet refuses %j with \"%s\"", async (args, message, given) => {
  const { code, stderr } = await run([...meet, ...args], { GAME_TURN_SECRET: given ?? "" })
  assert.notEqual(code, 0)
  assert.include(stderr, message)
  assert.notInclude(stderr, secret)
})

test.each(["play", "serve", "gateway", "meet"])("%s lets a named site embed its page", async (command) => {
  const site = siteWith({})
  const args = command === "meet"
    ? [site, "--port", "0"]
    : ["--app", site, "--http-port", "0", ...command === "play" ? ["gather", "--headless"] : []]
  if (command === "gateway") args.push("--join", invitation)
  const started = new Run([command, ...args, "--allow-embed", "https://portal.example"], { GAME_IP: "127.60.0.1" })
  const { headers } = await fetch(await started.firstLine())
  assert.equal(headers.get("content-security-policy"), "frame-ancestors 'self' https://portal.example")
})
