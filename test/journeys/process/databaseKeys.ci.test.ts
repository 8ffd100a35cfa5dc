/** Servers on PostgreSQL link with each other without a setting, and with nobody else. */
import { join } from "node:path"
import { assert, test } from "vitest"
import { complete } from "./commands.ts"
import { enter, ledgerFile, stop, untilReady } from "./ledgerServers.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, type RealNode, untilAll } from "./nodes.ts"
import { hasPostgres, postgres, session } from "./postgres.ts"

test.skipIf(!hasPostgres)(
  "two servers play through a rolling deploy and an outage, admit a third, and refuse one on a restored dump",
  async () => {
    const database = await postgres()
    const file = ledgerFile()
    const lan = new Lan()
    const serve = (storage: string): Promise<RealNode> =>
      lan.start({ command: ["serve", file], env: { ...relaxed(), GAME_KEY: "a".repeat(32), GAME_STORAGE: storage } })
    const together = async (all: ReadonlyArray<RealNode>): Promise<void> => {
      await untilAll("one cluster", all, ({ sharding }) => sharding!.runners.length === all.length)
      await untilReady(all)
    }

    const servers = await Promise.all([serve(database.url), serve(database.url)])
    await together(servers)
    const { add } = await enter(file, servers)
    await add("a")
    for (const at of [0, 1]) {
      const next = await serve(database.url)
      await together([...servers, next])
      await stop(servers[at]!)
      servers[at] = next
      await add(`${at}`)
    }

    await database.crash()
    const waiting = add("b")
    await eventually(
      "the outage",
      async () => servers.every(({ stderr }) => stderr.includes("storage problem")) || null
    )
    await database.start()
    assert.equal(await waiting, "a01b")
    servers.push(await serve(database.url))
    await together(servers)
    for (const { stderr } of lan.nodes) assert.notInclude(stderr, "link refused")

    const copy = database.url.replace(/postgres$/, "staging")
    const dump = join(database.directory, "hostless.dump")
    await (await session(database.url))("CREATE DATABASE staging")
    await complete(
      database.directory,
      "pg_dump",
      "--format=custom",
      "--table=hostless_*",
      `--file=${dump}`,
      database.url
    )
    await complete(database.directory, "pg_restore", "--no-owner", "--single-transaction", `--dbname=${copy}`, dump)
    await add("c")
    const staging = await serve(copy)
    await together([staging])
    assert.equal(await (await enter(file, [staging])).add("s"), "a01bs")
    await eventually("the refusal", async () => /link refused.*different databases/.exec(staging.stderr))
    assert.equal(await add("d"), "a01bcd")
    await together(servers)
  },
  180_000
)
