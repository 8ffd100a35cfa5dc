import { assert, describe, it } from "@effect/vitest"
import { Effect, Layer, Logger } from "effect"
import * as Fs from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import * as PageStore from "../../../../src/layers/clients/sessions/PageStore.ts"
import * as PageServerHttp from "../../../../src/layers/http/page/PageServerHttp.ts"
import * as PageStoreFile from "../../../../src/layers/http/page/PageStoreFile.ts"
import * as NodeIdentityKept from "../../../../src/layers/network/identity/NodeIdentityKept.ts"
import { PageServer } from "../../../../src/services/http/PageServer.ts"
import { house, settle } from "../../clients/sessions/sessionsFixture.ts"

const scratch = (): string => {
  const directory = Fs.mkdtempSync(join(tmpdir(), "hostless-test-"))
  onTestFinished(() => Fs.rmSync(directory, { recursive: true, force: true }))
  return directory
}

/** Starts and stops a page server. `loaded` runs between reading the file and writing it. */
const serve = (directory: string, loaded = (): void => {}, key?: string) => {
  const warnings: Array<string> = []
  return PageServer.pipe(
    Effect.map(({ key, ownKey, page }) => ({ key, ownKey, page, warnings })),
    Effect.provide(
      PageServerHttp.layer({ address: "127.0.0.1", port: 0, key }).pipe(
        Layer.provide(Layer.tap(PageStoreFile.layer(directory), () => Effect.sync(loaded))),
        Layer.provide(NodeIdentityKept.layer({ directory })),
        Layer.provide(
          Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => warnings.push(String(message))))
        )
      )
    )
  )
}

describe("the page of a node with a data directory", () => {
  it.live("has the same link after a restart, stored in a private file", () =>
    Effect.gen(function*() {
      const directory = scratch()
      const file = join(directory, PageStoreFile.fileName)
      const first = yield* serve(directory)
      Fs.chmodSync(file, 0o644)
      assert.deepStrictEqual(yield* serve(directory), first)
      assert.isEmpty(first.warnings)
      if (process.platform !== "win32") assert.strictEqual(Fs.statSync(file).mode & 0o777, 0o600)
    }))

  it.live("replaces an owner's key that is given as the players' key", () =>
    Effect.gen(function*() {
      const directory = scratch()
      const { ownKey: given } = yield* serve(directory)
      const { key, ownKey } = yield* serve(directory, undefined, given)
      assert.deepEqual([key, ownKey === given], [given, false])
      assert.strictEqual((yield* serve(directory)).ownKey, ownKey)
    }))

  for (const name of [PageStoreFile.fileName, NodeIdentityKept.fileName]) {
    it.live(`has new keys once ${name} is deleted`, () =>
      Effect.gen(function*() {
        const directory = scratch()
        const first = yield* serve(directory)
        Fs.rmSync(join(directory, name))
        const { key, ownKey, warnings } = yield* serve(directory)
        assert.strictEqual(new Set([key, ownKey, first.key, first.ownKey]).size, 4)
        assert.isEmpty(warnings)
      }))
  }

  it.live("starts with a warning if the file is damaged or cannot be written", () =>
    Effect.gen(function*() {
      const directory = scratch()
      const file = join(directory, PageStoreFile.fileName)
      Fs.writeFileSync(file, "{\"hostless\":1,")
      assert.include((yield* serve(directory)).warnings.join(), `${file} cannot be read`)
      assert.isEmpty((yield* serve(directory)).warnings)
      Fs.rmSync(file)
      assert.include((yield* serve(directory, () => Fs.mkdirSync(file))).warnings.join(), `Cannot write ${file}`)
    }))

  it.live("does not replace a file that it has failed to read", () =>
    Effect.gen(function*() {
      const directory = scratch()
      const file = join(directory, PageStoreFile.fileName)
      const first = yield* serve(directory)
      const saved = Fs.readFileSync(file)
      Fs.rmSync(file)
      Fs.mkdirSync(file)
      const { warnings } = yield* serve(directory, () => {
        Fs.rmdirSync(file)
        Fs.writeFileSync(file, saved)
      })
      assert.strictEqual((yield* serve(directory)).key, first.key)
      assert.include(warnings.join(), `Cannot read ${file} (EISDIR`)
    }))
})

describe("bots that were added on the page", () => {
  const token = "1".repeat(32)

  /** Runs a node whose store is `disk`, with or without a player, and returns the bots' names. */
  const runNode = (disk: { contents: PageStore.Contents }, act: "add" | "return" | "stay away" | "leave") =>
    Effect.gen(function*() {
      const { game, open, tick } = yield* house()
      const player = open()
      if (act !== "stay away") yield* player.join("main", token)
      yield* tick
      if (act === "add") yield* player.say({ _tag: "add-bot", level: "easy" }, { _tag: "add-bot", level: "hard" })
      yield* tick
      if (act === "leave") yield* player.say({ _tag: "leave" })
      yield* Effect.zipRight(tick, settle)
      return [...game.rooms.get("main")?.seats.values() ?? []].flatMap(({ profile }) =>
        profile.bot ? [profile.name] : []
      )
    }).pipe(
      Effect.scoped,
      Effect.provideService(PageStore.PageStore, {
        found: disk.contents,
        save: (change) => Effect.sync(() => void (disk.contents = { ...disk.contents, ...change }))
      })
    )

  it.effect("return with their player after a restart, and are forgotten when the player leaves", () =>
    Effect.gen(function*() {
      const disk = { contents: { access: null, bots: [] } as PageStore.Contents }
      const names = yield* runNode(disk, "add")
      assert.lengthOf(names, 2)
      assert.deepStrictEqual(disk.contents.bots.map(({ level }) => level), ["easy", "hard"])
      assert.isEmpty(yield* runNode(disk, "stay away"))
      assert.sameMembers(yield* runNode(disk, "return"), names)
      assert.isEmpty(yield* runNode(disk, "leave"))
      assert.isEmpty(disk.contents.bots)
    }))
})
