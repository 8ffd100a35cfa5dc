/** What servers write without a terminal, and what its reader can do with it. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { slow } from "../../setup/slow.ts"
import { eventually, keyHeaderOf, Lan, run, temporaryDirectory } from "./nodes.ts"
import { hasPostgres } from "./postgres.ts"
import { setup, setupNames, usesDatabase, withToken } from "./setups.ts"

const operatorToken = "the-operator-token-of-this-test"

/** Fails if the text holds a secret, or anything with which the node at `url` shows its status. */
const assertHarmless = async (text: string, url: string, secrets: ReadonlyArray<string>): Promise<void> => {
  for (const secret of secrets) assert.notInclude(text, secret)
  assert.notMatch(text, /h1-\w{8}/)
  for (const key of new Set(text.match(/[\da-f]{32}|p1-\w+/g))) {
    assert.equal((await fetch(`${url}api/status`, { headers: { "hostless-key": key } })).status, 401, key)
  }
}

const ownerKeysIn = (home: string): ReadonlyArray<string> => {
  const nodes = join(home, "hostless", "nodes")
  return (existsSync(nodes) ? readdirSync(nodes) : []).filter((name) => /^\d+$/.test(name))
    .map((name) => keyHeaderOf(readFileSync(join(nodes, name), "utf8").split("\n")[0]!)["hostless-key"]!)
}

for (const name of setupNames) {
  const define = test.skipIf(usesDatabase(name) && !hasPostgres)
  const check = ["three servers", "runners and gateways"].includes(name) ? slow(define) : define
  check(`${name}: no secret is in the output or the log file`, async () => {
    const home = temporaryDirectory()
    const logFile = join(home, "log")
    const servers = await setup(name, {
      env: { GAME_QUIET: "0", GAME_OPERATOR_TOKEN: operatorToken, XDG_STATE_HOME: home },
      args: ["--log-file", logFile, "--log-level", "debug"]
    })
    await servers.start()
    const ownerKeys = ownerKeysIn(home)
    await (await servers.join("ada", "table")).moves["play"]!("one")
    const secrets = [...ownerKeys, operatorToken, withToken.GAME_BACKEND_TOKEN, ":secret", "=secret"]
    const written = (): string => servers.logs() + (name === "attach" ? "" : readFileSync(logFile, "utf8"))
    if (name !== "attach") {
      assert.isNotEmpty(ownerKeys)
      assert.include(servers.logs(), `${servers.url}#key=${"a".repeat(32)}`, "the players' link is printed")
    }
    if (servers.database !== null) {
      await servers.database.crash()
      await eventually("a report of the outage", async () => written().includes("storage problem") || null)
    }
    await assertHarmless(written(), servers.url, secrets)
  })
}

test("a private node saves its secrets for its user, whose commands find them", async () => {
  const lan = new Lan()
  const own = { XDG_STATE_HOME: temporaryDirectory() }
  const node = await lan.start({ args: ["--private", "--share"], env: { ...own, GAME_QUIET: "0" } })
  const invitation = await node.invitation()
  const keyFile = await eventually(
    "the introduction",
    async () => /first line of (.+)\n/.exec(node.stderr)?.[1] ?? null
  )
  await assertHarmless(node.stdout + node.stderr, `${node.url}/`, [invitation])
  assert.equal(readFileSync(keyFile, "utf8").split("\n")[0], node.page)
  for (const file of [keyFile, `${keyFile}.invitation`]) assert.equal(statSync(file).mode & 0o777, 0o600)

  const link = await node.firstLine()
  const stranger = { XDG_STATE_HOME: temporaryDirectory() }
  const [owner, other, check] = await Promise.all([
    run(["status", "--url", link], own),
    run(["status", "--url", link], stranger),
    run(["status", "--alive", "--url", node.url], stranger)
  ])
  assert.deepEqual([owner.code, other.code, check.code], [0, 1, 0], owner.stderr + check.stderr)
  assert.include(other.stderr, "GAME_OPERATOR_TOKEN")
})
