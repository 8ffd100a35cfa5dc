/** Two builds into one folder take turns. */
import * as Fs from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, expect, it, onTestFinished } from "vitest"
import { install } from "../../src/programs/make/site/Site.ts"

const folderWith = (page: string) => {
  const folder = Fs.mkdtempSync(join(tmpdir(), "hostless-installing-"))
  onTestFinished(() => Fs.rmSync(folder, { recursive: true }))
  Fs.writeFileSync(join(folder, "index.html"), page)
  return {
    folder,
    lock: join(folder, ".hostless-building"),
    page: () => Fs.readFileSync(join(folder, "index.html"), "utf8")
  }
}

it("a build waits until another has finished writing", async () => {
  const [site, out] = [folderWith("new"), folderWith("old")]
  Fs.mkdirSync(out.lock)
  const installed = install(site.folder, out.folder)
  assert.equal(out.page(), "old")
  Fs.rmdirSync(out.lock)
  await installed
  assert.deepEqual([out.page(), Fs.readdirSync(out.folder)], ["new", ["index.html"]])
})

it("a build names the lock that a killed one left, and changes nothing", async () => {
  const [site, out] = [folderWith("new"), folderWith("old")]
  Fs.mkdirSync(out.lock)
  await expect(install(site.folder, out.folder, 0)).rejects.toThrow(`If none is, delete ${out.lock}.`)
  assert.equal(out.page(), "old")
})
