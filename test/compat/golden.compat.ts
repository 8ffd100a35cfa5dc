/** Data that the releases really stored opens in the built package, and data from a newer release is refused. */
import { strict as assert } from "node:assert"
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { gunzipSync } from "node:zlib"
import pg from "pg"
import { describe, test } from "vitest"
import { readTrace } from "../../src/protocol/Trace.ts"
import { run } from "../journeys/process/nodes.ts"
import { hasPostgres } from "../journeys/process/postgres.ts"
import { bothVersions } from "./deployment.ts"
import { foundBy, open, programsFor, restore, scenarios, storesIn } from "./golden.ts"
import { inItsSuite } from "./inCi.ts"
import { frozen, head, releases } from "./releases.ts"

const query = async (url: string, sql: string): Promise<ReadonlyArray<unknown>> => {
  const client = new pg.Client(url)
  await client.connect()
  try {
    return (await client.query(sql)).rows
  } finally {
    await client.end()
  }
}

/** Leaves out the row that shows a restored dump, and the one with the servers' keys. */
const ofClusters = "WHERE cluster NOT LIKE '% of %'"

/** Marks the tables and then the registry as newer, and checks that a runner refuses each without changing it. */
const refusesNewer = async (url: string): Promise<void> => {
  const contents = () =>
    Promise.all(["format", "registry", "journal"].map((table) => query(url, `SELECT * FROM hostless_${table}`)))
  assert.deepEqual(
    await query(
      url,
      `SELECT format.version, registry -> 'format' AS registry FROM hostless_format AS format, hostless_registry ${ofClusters}`
    ),
    [{ version: 1, registry: 2 }]
  )
  const newer = {
    "The PostgreSQL storage": "UPDATE hostless_format SET version = 2",
    "The cluster registry in PostgreSQL":
      `UPDATE hostless_format SET version = 1; UPDATE hostless_registry SET registry = registry || '{ "format": 3 }' ${ofClusters}`
  }
  for (const [what, sql] of Object.entries(newer)) {
    await query(url, sql)
    const before = await contents()
    const place = ["--ip", "127.3.9.3", "--link-port", "23939", "--http-port", "0", "--cluster", "golden"]
    const { code, stderr } = await run(["runner", ...place, "--storage", url])
    assert.equal(code, 1, stderr)
    assert.match(stderr, new RegExp(`^hostless: ${what} has format [23], .* left untouched\\. Upgrade hostless`))
    assert.deepEqual(await contents(), before)
  }
}

/** The first release had none, and those from 0.7.0 on are in `dice/`. */
const hasReplays = (release: string): boolean => existsSync(frozen(release, "data", "replay.json"))

describe.each(releases())("data stored by %s", (release) => {
  const data = (name: string): string => frozen(release, "data", name)
  const json = (name: string): Record<string, unknown> => foundBy(release, "data", name)

  for (const { file, title } of storesIn(release, "data")) {
    const scenario = scenarios[title]!
    inItsSuite(
      release,
      `data/${title}`,
      () =>
        test(`${title} opens with the same ids, rooms, seats and scores`, async ({ skip }) => {
          if (scenario.isPostgres && !hasPostgres) skip("PostgreSQL is not installed")
          const storage = await restore(file)
          const [opened, expected] = [await open(head, scenario, storage), json(`${title}.json`)]
          // A runner stores no id. Earlier releases derived one from its address.
          if (scenario.isPostgres) assert.notEqual(opened.peerId, expected["peerId"])
          assert.deepEqual(opened, scenario.runnerAt === undefined ? expected : { ...expected, peerId: opened.peerId })
          if (scenario.isPostgres) await refusesNewer(storage)
        })
    )
  }

  if (existsSync(data("cluster.hostless-trace.gz"))) {
    test("its trace opens with every entry", () => {
      const text = gunzipSync(readFileSync(data("cluster.hostless-trace.gz"))).toString()
      const trace = readTrace(text)
      assert.deepEqual(trace, JSON.parse(text))
      assert.deepEqual(trace!.lanes.toSorted(), ["Ada", "Bo"])
    })
  }

  if (!hasReplays(release)) return

  const verifies = async (expected: string, ...args: ReadonlyArray<string>): Promise<void> => {
    const { code, stderr, stdout } = await run(["replay", "verify", ...args, "--json"])
    assert.equal(code, 0, stderr)
    const found = JSON.parse(stdout)
    assert.deepEqual(found, { ...found, ...json(expected) })
  }

  test("its replay verifies with the same result", () => verifies("replay.json", data("gather.hostless-replay")))

  // Actions came with 0.3.0.
  if (existsSync(data("actions.json"))) {
    test("its replay with actions verifies with the same result", async () => {
      const game = join(programsFor(head), "tally.js")
      await verifies("actions.json", data("actions.hostless-replay"), "--game", game)
    })
  }

  // Migrations came with 0.4.0.
  if (existsSync(data("migrated.json"))) {
    test("its replay of a migrated match verifies with the same result", () =>
      verifies("migrated.json", data("migrated.hostless-replay"), ...bothVersions(head)))
  }
})
