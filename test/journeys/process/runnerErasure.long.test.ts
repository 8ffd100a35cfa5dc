import { assert, test } from "vitest"
import { temporaryDirectory } from "./nodes.ts"
import { hasPostgres } from "./postgres.ts"
import { erased, eraseInPostgres, filesWith, kept, project, ready, sleepUntil } from "./runnerErasure.ts"

test.skipIf(!hasPostgres)(
  "a game without listings erases an account from PostgreSQL (skipped without it)",
  () => eraseInPostgres(false)
)

test("an erased account is in no byte of a single server's storage", async () => {
  const { erase, lan, play, start } = project(true)
  const [address, directory] = [lan.nextAddress(), temporaryDirectory()]
  const node = await start(address, "serve", "--storage", "embedded", "--data-dir", directory)
  await ready(node)
  await play(node)
  assert.isNotEmpty(filesWith(erased, directory))
  await sleepUntil(await erase(node))
  assert.deepEqual(filesWith(erased, directory), [])
  assert.isNotEmpty(filesWith(kept, directory))
})
