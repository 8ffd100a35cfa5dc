/** Journals and replays of real processes. */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import { Lan, run, temporaryDirectory } from "./nodes.ts"

it("a match is recorded, listed, exported, shown, verified and compared", async () => {
  const [lan, directory, files] = [new Lan(), temporaryDirectory(), temporaryDirectory()]
  const [kept, recorded] = [join(files, "kept"), join(files, "recorded")]
  const replay = async (code: number, ...args: ReadonlyArray<string>) => {
    const ended = await run(["replay", ...args])
    assert.equal(ended.code, code, ended.stdout + ended.stderr)
    return ended.stdout + ended.stderr
  }
  assert.include(await replay(1, "list", "--data-dir", directory), "No matches are stored")
  const node = await lan.start({ bots: 2, args: ["--data-dir", directory] })
  const where = ["--ip", lan.nextAddress(), "--cluster", lan.cluster, "--discovery-port", `${lan.discoveryPort}`]
  await replay(0, "record", ...where, "--seconds", "3", "--out", recorded)
  const [{ name }] = (await node.status()).players
  node.signal("SIGTERM")
  await node.end()
  assert.match(await replay(0, "list", "--data-dir", directory), /main-\w{8} +gather/)
  await replay(0, "export", "main", "--data-dir", directory, "--out", kept)
  assert.include(await replay(0, "verify", kept, "--twice"), "OK: ticks 0 to")
  assert.include(await replay(0, "show", kept), `${name} joins`)
  assert.include(await replay(0, "show", kept, "--player", name), "input 1: {")
  assert.include(await replay(0, "diff", kept, recorded), "identical")
  writeFileSync(kept, readFileSync(kept).subarray(0, -1))
  assert.include(await replay(1, "verify", kept), "damaged or cut short from tick")
})
