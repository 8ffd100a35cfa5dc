import { assert, describe, it } from "@effect/vitest"
import { Effect, Fiber, Option, TestClock } from "effect"
import { createHash } from "node:crypto"
import * as Fs from "node:fs"
import { Server } from "node:net"
import { tmpdir } from "node:os"
import { join, relative } from "node:path"
import { afterEach, onTestFinished, vi } from "vitest"
import * as DirectoryLock from "../../../../src/layers/network/identity/DirectoryLock.ts"
import * as ShortPath from "../../../../src/layers/network/identity/ShortPath.ts"

const removedAtEnd = (path: string): string => {
  onTestFinished(() => Fs.rmSync(path, { recursive: true, force: true }))
  return path
}
const scratch = (): string => removedAtEnd(Fs.mkdtempSync(join(tmpdir(), "hostless-test-")))

/** A directory whose path is far too long for a socket. */
const deep = (): string => {
  const path = join(scratch(), "x".repeat(120), "données".repeat(20))
  Fs.mkdirSync(path, { recursive: true })
  return path
}

const standIn = (temporary: string, directory: string): string =>
  join(temporary, `hostless-${createHash("sha256").update(Fs.realpathSync(directory)).digest("hex").slice(0, 16)}`)

const refusal = (directory: string) => Effect.flip(Effect.scoped(DirectoryLock.acquire(directory)))

afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

describe.skipIf(process.platform === "win32")("the lock of a directory", () => {
  it.live("excludes others whatever their TMPDIR and their path to the directory, and leaves nothing behind", () =>
    Effect.gen(function*() {
      const [directory, link, temporary] = [deep(), join(scratch(), "link"), scratch()]
      Fs.symlinkSync(directory, link)
      yield* Effect.scoped(Effect.gen(function*() {
        yield* DirectoryLock.acquire(directory)
        for (const other of [temporary, "/does/not/exist", directory]) {
          vi.stubEnv("TMPDIR", other)
          for (const path of [directory, link, `${directory}/./`, relative(".", directory)]) {
            assert.strictEqual((yield* refusal(path)).reason, "locked")
          }
        }
      }))
      assert.isEmpty(Fs.readdirSync(directory))
      yield* Effect.scoped(DirectoryLock.acquire(link))
    }))

  it.scopedLive("still holds after the directory is renamed, and any user can ask whether it is stale", () =>
    Effect.gen(function*() {
      const [directory, renamed] = [deep(), join(scratch(), "d")]
      yield* DirectoryLock.acquire(directory)
      Fs.renameSync(directory, renamed)
      assert.strictEqual((yield* refusal(renamed)).reason, "locked")
      assert.strictEqual(Fs.statSync(join(renamed, Fs.readdirSync(renamed)[0]!)).mode & 0o666, 0o666)
    }))

  it.scoped("is granted however slow the disk is", () =>
    Effect.gen(function*() {
      const locking = yield* Effect.fork(DirectoryLock.acquire(scratch()))
      while (Option.isNone(yield* Fiber.poll(locking))) {
        yield* Effect.promise(() => new Promise((done) => setImmediate(done)))
        yield* TestClock.adjust("1 minute")
      }
      yield* Fiber.join(locking)
    }))

  it.scopedLive("is not held by a file or a folder with a lock's name", () =>
    Effect.gen(function*() {
      const directory = scratch()
      Fs.writeFileSync(join(directory, "lock-0123456789abcdef"), "half")
      Fs.mkdirSync(join(directory, "lock-0000000000000000"))
      yield* DirectoryLock.acquire(directory)
      assert.notInclude(Fs.readdirSync(directory), "lock-0123456789abcdef")
    }))

  it.live("reaches a deep directory through a temporary link where there is no /proc", () =>
    Effect.gen(function*() {
      const directory = deep()
      Fs.writeFileSync(join(directory, "kept"), "")
      vi.stubEnv("TMPDIR", directory)
      const short = yield* Effect.scoped(Effect.tap(ShortPath.to(directory, 68, false), (short) => {
        assert.isAtMost(short.length, 68)
        assert.deepStrictEqual(Fs.readdirSync(short), ["kept"])
      }))
      assert.isFalse(Fs.existsSync(join(short, "..")))
      assert.deepStrictEqual(Fs.readdirSync(directory), ["kept"])
    }))
})

describe.skipIf(process.platform === "win32")("the lock of a directory on a file system without sockets", () => {
  /** A directory in which listening fails as it does on exFAT, and the directory that then holds its lock. */
  const withoutSockets = () => {
    const directory = scratch()
    const lock = removedAtEnd(standIn("/tmp", directory))
    const { listen } = Server.prototype
    vi.spyOn(Server.prototype, "listen").mockImplementation(function(this: Server, ...args) {
      if (String(args[0]).startsWith(lock)) return listen.apply(this, args)
      this.emit("error", Object.assign(new Error("operation not permitted"), { code: "EPERM" }))
      return this
    })
    return { directory, lock }
  }

  it.scopedLive("excludes others whatever their TMPDIR", () =>
    Effect.gen(function*() {
      const { directory } = withoutSockets()
      yield* DirectoryLock.acquire(directory)
      vi.stubEnv("TMPDIR", scratch())
      assert.strictEqual((yield* refusal(directory)).reason, "locked")
    }))

  const unsafe: Readonly<Record<string, (path: string, elsewhere: string) => void>> = {
    "a link": (path, elsewhere) => Fs.symlinkSync(elsewhere, path),
    "a dangling link": (path, elsewhere) => Fs.symlinkSync(join(elsewhere, "nowhere", "at all"), path),
    "a file": (path) => Fs.writeFileSync(path, ""),
    "open to others": (path) => {
      Fs.mkdirSync(path)
      Fs.chmodSync(path, 0o777)
    },
    ...process.getuid?.() === 0 && {
      "another user's": (path: string) => {
        Fs.mkdirSync(path, { mode: 0o700 })
        Fs.chownSync(path, 65_534, 65_534)
      }
    }
  }
  for (const [name, put] of Object.entries(unsafe)) {
    it.live(`fails and names the path under /tmp if that is ${name}`, () =>
      Effect.gen(function*() {
        const [{ directory, lock }, elsewhere] = [withoutSockets(), scratch()]
        put(lock, elsewhere)
        const error = yield* refusal(directory)
        assert.strictEqual(error.reason, "failed")
        assert.include(error.detail, lock)
        assert.isEmpty(Fs.readdirSync(elsewhere))
      }))
  }
})
