import { assert, test } from "vitest"
import { uuidOf } from "../../layers/host/backend/api/ids.ts"
import { temporaryDirectory } from "./nodes.ts"
import { hasPostgres } from "./postgres.ts"
import { call, erased, eraseInPostgres, filesWith, kept, project, ready, sleepUntil } from "./runnerErasure.ts"

test.skipIf(!hasPostgres)(
  "a game without listings erases an account from PostgreSQL (skipped without it)",
  () => eraseInPostgres(false)
)

test("an erased account is in no byte of a single server's storage", async () => {
  const { erase, lan, play, start } = project(true)
  const [address, directory] = [lan.nextAddress(), temporaryDirectory()]
  const node = await start(address, "serve", "--storage", `raft:${address}`, "--data-dir", directory)
  await ready(node)
  await play(node)
  assert.isNotEmpty(filesWith(erased, directory))
  await sleepUntil(await erase(node))
  assert.deepEqual(filesWith(erased, directory), [])
  assert.isNotEmpty(filesWith(kept, directory))
})

test("an erased account is in no byte of the voters' files, including those of a voter that was down", async () => {
  const { erase, lan, play, start } = project(true)
  const addresses = [1, 2, 3].map(() => lan.nextAddress())
  const directories = addresses.map(() => temporaryDirectory())
  const voter = (at: number) =>
    start(addresses[at], "runner", "--storage", `raft:${addresses}`, "--data-dir", directories[at])
  const voters = await Promise.all([0, 1, 2].map(voter))
  const gateway = await start(lan.nextAddress(), "gateway", "--peer", addresses[0])
  await ready(...voters, gateway)
  await play(gateway)
  for (const directory of directories) assert.isNotEmpty(filesWith(erased, directory))

  await voters[2].kill()
  const goneAtMs = await erase(gateway)
  const delayMs = goneAtMs - Date.now()
  await sleepUntil(goneAtMs)
  assert.deepEqual(directories.map((directory) => filesWith(erased, directory).length > 0), [false, false, true])

  await ready(await voter(2))
  await sleepUntil(Date.now() + delayMs)
  assert.deepEqual(directories.flatMap((directory) => filesWith(erased, directory)), [])
  for (const directory of directories) assert.isNotEmpty(filesWith(kept, directory))

  await voters[1].kill()
  await ready(await voter(1))
  assert.isFalse((await call(gateway, "create", { id: uuidOf("playing"), seats: [{ account: kept }] })).isRepeat)
  assert.deepEqual((await call(gateway, "read", { id: uuidOf("playing") })).state, [])
}, 300_000)
