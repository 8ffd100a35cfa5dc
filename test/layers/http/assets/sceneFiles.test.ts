/** Which of a user's files the page serves. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { statSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { get, house } from "../page/gatewayHouse.ts"
import { hasMkfifo, shelf } from "./sceneShelf.ts"

describe("a user's scene", () => {
  it.scoped("is served with the directory of the same name, and no other neighbouring files", () =>
    Effect.gen(function*() {
      const directory = yield* shelf
      const { owner, port } = yield* house({}, { scene: join(directory, "coins.js") })
      const asked = (path: string) => get(port, path, owner)
      assert.strictEqual((yield* asked("/scene.js")).body, "export { default } from \"./scene/coins.js\"\n")
      for (const path of ["coins.js", "coins/coin.png", "coins/deep/part.js"]) {
        assert.strictEqual((yield* asked(`/scene/${path}`)).body, path)
      }
      assert.strictEqual((yield* asked("/scene/coins/same.png")).body, "coins/coin.png")
      const others = ["photo.png", "other.js", "letters/love.png", "coins2/x.png", "coins/notes.txt", "coins", "coins/"]
      const links = ["coins/out.png", "coins/letters/love.png", "coins/shown.png", "coins/notes.png"]
      const ways = [
        "coins/../photo.png",
        "coins/%2e%2e/photo.png",
        "coins%2f..%2fphoto.png",
        "coins/.hidden/x.png",
        "%00.js"
      ]
      for (const path of [...others, ...links, ...ways]) {
        assert.strictEqual((yield* asked(`/scene/${path}`)).status, 404, path)
      }
    }))

  it.scoped.skipIf(!hasMkfifo)("is not served with a named pipe (needs mkfifo)", () =>
    Effect.gen(function*() {
      const directory = yield* shelf
      assert.isTrue(statSync(join(directory, "coins/pipe.png")).isFIFO())
      const { owner, port } = yield* house({}, { scene: join(directory, "coins.js") })
      assert.strictEqual((yield* get(port, "/scene/coins/pipe.png", owner)).status, 404)
    }))

  it.scoped("is not served with a directory that is a symbolic link", () =>
    Effect.gen(function*() {
      const directory = yield* shelf
      symlinkSync("letters", join(directory, "other"))
      const { owner, port } = yield* house({}, { scene: join(directory, "other.js") })
      assert.strictEqual((yield* get(port, "/scene/other/love.png", owner)).status, 404)
      const none = yield* house()
      assert.strictEqual((yield* get(none.port, "/scene.js", none.owner)).status, 404)
    }))
})
