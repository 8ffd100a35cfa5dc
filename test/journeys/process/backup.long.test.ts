/** Backups at scale, and PostgreSQL's own dumps. */
import { join } from "node:path"
import { assert, test } from "vitest"
import { uuidOf } from "../../layers/hosting/backend/api/ids.ts"
import { soaked } from "../../setup/soak.ts"
import { complete } from "./commands.ts"
import { Run, sleep, temporaryDirectory } from "./nodes.ts"
import { hasPostgres } from "./postgres.ts"
import { setup, withToken } from "./setups.ts"

const roomCount = soaked(2_500, 10_000)
const counted = `${roomCount.toLocaleString("en")} rooms`

const smallHeap = { NODE_OPTIONS: "--max-old-space-size=256" }

const command = async (...args: ReadonlyArray<string>): Promise<Run> => {
  const process = new Run(args, { ...withToken, ...smallHeap })
  assert.equal((await process.end(600_000)).code, 0, process.stderr)
  return process
}

test.skipIf(!hasPostgres)(
  `${counted} are backed up during play and restored into PostgreSQL, in 256 MB (skipped without it)`,
  async () => {
    const ids = Array.from({ length: roomCount }, (_, at) => uuidOf(`room ${at}`))
    const source = await setup("one server", { env: smallHeap, args: ["--max-rooms", "1024"] })
    await source.start()
    const waiting = [...ids.entries()]
    await Promise.all(Array.from({ length: 32 }, async () => {
      for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
        const [at, id] = next
        const create = (): Promise<unknown> =>
          source.backend.create({ id, seats: [{ account: `ada ${at}` }, { account: `bo ${at}` }] })
            .catch((error) => error.reason === "unavailable" ? create() : Promise.reject(error))
        await create()
      }
    }))

    const played = [0, roomCount / 2, roomCount - 1]
    const rooms = await Promise.all(played.map((at) => source.join(`bo ${at}`, ids[at]!)))
    const moveAll = (move: string) => Promise.all(rooms.map((room) => room.moves.play(move)))
    await moveAll("before")
    const file = join(temporaryDirectory(), "rooms.backup")
    let moves = 0
    const backup = command("backup", file, "--url", source.url)
    do await moveAll(`during ${moves++}`)
    while (await Promise.race([backup.then(() => false), sleep(500).then(() => true)]))
    assert.include((await backup).stdout, `Saved ${counted}`)
    const all = rooms[0]!.view as ReadonlyArray<string>
    for (const room of rooms) room.close()
    await source.kill()

    const target = await setup("PostgreSQL", { env: smallHeap })
    await target.start()
    const restore = await command("restore", file, "--url", target.url)
    assert.include(restore.stdout, `Restored ${counted}`)
    assert.match(restore.stderr, /Restored [\d,]+ of [\d,]+ rooms/)
    let count = 0
    for (let after: string | null | undefined; after !== null;) {
      const page = await target.backend.list({ limit: 1_000, ...after && { after } })
      count += page.rooms.length
      after = page.next
    }
    assert.equal(count, ids.length)
    for (const at of played) {
      const bo = await target.join(`bo ${at}`, ids[at]!)
      const kept = bo.view as ReadonlyArray<string>
      assert.deepEqual([bo.seat, kept], [2, all.slice(0, Math.max(1, kept.length))])
      await bo.moves.play("after")
    }
  }
)

test.skipIf(!hasPostgres)("an old dump's rooms get a new lifetime (skipped without PostgreSQL)", async () => {
  const lifetimeMs = 20_000
  const servers = await setup("PostgreSQL", { lifetimeMs })
  const { directory, url } = servers.database!
  await servers.start()
  const ada = await servers.join("ada", "table")
  await ada.moves.play("dumped")
  ada.close()
  await sleep(2_000)
  await complete(directory, "pg_dump", "--format=custom", "--table=hostless_*", "--file=dump", url)
  await servers.stop()
  await sleep(lifetimeMs)
  await complete(directory, "pg_restore", "--clean", "--if-exists", "--no-owner", `--dbname=${url}`, "dump")
  await servers.start()
  assert.deepEqual((await servers.join("ada", "table")).view, ["dumped"])
})
