/** Access to a node's data. When run as root, the tests use another user that owns nothing else. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import * as Fs from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as OwnDirectory from "../../../../src/layers/network/identity/OwnDirectory.ts"

const another = 65_534
const isRoot = process.getuid?.() === 0
const knowsRights = process.platform !== "win32"

const scratch = Effect.acquireRelease(
  Effect.sync(() => Fs.mkdtempSync(join(tmpdir(), "hostless-test-"))),
  (path) => Effect.sync(() => Fs.rmSync(path, { recursive: true, force: true }))
)
const rights = (path: string) => Fs.statSync(path).mode & 0o777
const refused = (path: string) =>
  Effect.promise(() => OwnDirectory.make(path).then(() => null, (error: Error) => error.message))

describe.runIf(knowsRights)("a node's data directory", () => {
  it.scopedLive("is created private to this user, as are its parents", () =>
    Effect.gen(function*() {
      const parent = join(yield* scratch, "made")
      assert.isNull(yield* Effect.promise(() => OwnDirectory.make(join(parent, "anew"))))
      assert.deepStrictEqual([rights(parent), rights(join(parent, "anew"))], [0o700, 0o700])
    }))

  it.scopedLive("is made private if it was open and contains only the node's files", () =>
    Effect.gen(function*() {
      const path = join(yield* scratch, "open")
      for (const mode of [0o755, 0o777, 0o750]) {
        Fs.mkdirSync(path, { recursive: true })
        Fs.chmodSync(path, mode)
        for (const name of ["identity.json", "page.json", "lock-0123456789abcdef", "raft", ".DS_Store", "Thumbs.db"]) {
          Fs.writeFileSync(join(path, name), "")
        }
        assert.isNull(yield* Effect.promise(() => OwnDirectory.make(path)))
        assert.strictEqual(rights(path), 0o700)
      }
    }))

  it.scopedLive("is left unchanged with a warning if it holds other files, and refused if it is world-writable", () =>
    Effect.gen(function*() {
      const path = yield* scratch
      Fs.writeFileSync(join(path, "holiday.jpg"), "")
      for (const [mode, says] of [[0o755, "read"], [0o770, "write to"]] as const) {
        Fs.chmodSync(path, mode)
        assert.include(yield* Effect.promise(() => OwnDirectory.make(path)), `${says} ${path}`)
        assert.strictEqual(rights(path), mode)
      }
      Fs.chmodSync(path, 0o1777)
      assert.include(yield* refused(path), "all users")
      assert.strictEqual(rights(path), 0o777)
    }))

  const asRoot = isRoot ? it.scopedLive : it.scopedLive.skip
  asRoot("is refused if it, or a link to it, belongs to another user", () =>
    Effect.gen(function*() {
      const [path, link, own] = ["theirs", "link", "own"].map((name) =>
        join(Fs.mkdtempSync(join(tmpdir(), "hostless-test-")), name)
      )
      Fs.mkdirSync(path!, { mode: 0o700 })
      Fs.chownSync(path!, another, another)
      assert.include(yield* refused(path!), `another user (${another})`)
      Fs.mkdirSync(own!, { mode: 0o700 })
      Fs.symlinkSync(own!, link!)
      assert.isNull(yield* refused(link!))
      Fs.lchownSync(link!, another, another)
      assert.include(yield* refused(link!), `another user (${another})`)
    }))
})
