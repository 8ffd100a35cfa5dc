/** The command, the changelog, the docs and the frozen releases agree on the version numbers. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { protocolVersion } from "../../../src/protocol/Discovery.ts"
import { frozen, releases } from "../../compat/releases.ts"
import { root } from "./commands.ts"
import { run } from "./nodes.ts"

const read = (path: string): string => readFileSync(join(root, path), "utf8")

const [changelog, formats] = [read("CHANGELOG.md"), read("docs/formats.md")]
const logged = changelog.match(/(?<=^## \[)\d[^\]]*/gm) ?? []
const rows = [...formats.matchAll(/^\| (\d+\.\d+\.\d+) +\| +(?:`(\w+)`|main) +\| (\d+)/gm)]
  .map(([, version, commit, protocol]) => ({ version, commit, protocol: Number(protocol) }))

test("hostless --version prints the version that the changelog and docs/formats.md describe", async () => {
  const version = (await run(["--version"])).stdout.trim()
  assert.strictEqual(JSON.parse(read("package.json")).version, version)
  assert.deepStrictEqual(logged, [...new Set([version, ...releases().toReversed()])])
  assert.include(formats, `This page describes hostless ${version}.`)
  assert.includeMembers(logged, rows.map((row) => row.version))
  assert.strictEqual(rows[0]!.protocol, protocolVersion)
})

test("docs/formats.md names the commit of every frozen release", () => {
  assert.deepStrictEqual(
    rows.flatMap(({ commit, version }) => commit === undefined ? [] : [[version, commit]]).toReversed(),
    releases().map((version) => [version, readFileSync(frozen(version, "commit.txt"), "utf8").slice(0, 7)])
  )
})
