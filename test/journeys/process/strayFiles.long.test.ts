/** Files that hostless did not write: in a data directory, and where a command is asked to write. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import { Lan, run, temporaryDirectory, untilAll } from "./nodes.ts"

const litter = (directory: string): void => {
  mkdirSync(directory, { recursive: true, mode: 0o700 })
  for (const name of [".DS_Store", "._1.log", "notes", "1 copy.log"]) writeFileSync(join(directory, name), "stray")
  for (const name of ["old stuff", "900.log", "901.main-00000000.room", "identity.json.ab.tmp", "log-backup"]) {
    mkdirSync(join(directory, name))
  }
  if (process.platform !== "win32") symlinkSync("loop", join(directory, "loop"))
}

it("stray files and folders are ignored and kept, and no command overwrites one unasked", async () => {
  const [lan, directory] = [new Lan(), temporaryDirectory()]
  const folders = ["", "journal", "journal/gather", "election"].map((name) => join(directory, name))
  folders.forEach(litter)
  const node = await lan.start({ args: ["--data-dir", directory, "--election", "raft"] })
  await untilAll("play", [node], ({ clock }) => clock > 10)
  node.signal("SIGTERM")
  await node.end()
  for (const folder of folders) assert.includeMembers(readdirSync(folder), ["notes", "900.log", "log-backup"])

  const [notes, forced] = folders.map((folder) => join(folder, "notes")) as [string, string]
  const [list, overwritten, ...refusals] = await Promise.all([
    run(["replay", "list", "--data-dir", directory, "--json"]),
    run(["replay", "export", "--data-dir", directory, "--out", forced, "--force"]),
    run(["replay", "export", "--data-dir", directory, "--out", notes]),
    run(["replay", "record", "--ip", lan.nextAddress(), "--cluster", lan.cluster, "--out", notes]),
    run(["simulate", "--seed", "1", "--duration", "1s", "--trace", notes])
  ])
  assert.deepEqual(JSON.parse(list.stdout).map(({ game }: { game: string }) => game), ["gather"])
  assert.strictEqual(overwritten.code, 0, overwritten.stderr)
  assert.include(readFileSync(forced, "latin1"), "gather")
  for (const { code, stderr } of refusals) {
    assert.deepEqual([code, stderr.includes(`${notes} already exists`)], [1, true])
  }
  assert.strictEqual(readFileSync(notes, "utf8"), "stray")
})
