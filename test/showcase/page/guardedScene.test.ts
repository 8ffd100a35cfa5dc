import { assert, describe, it } from "vitest"
import type { Frame, Stage } from "../../../src/browser/scene/Scene.ts"
import { guarded, isFromScene } from "../../../src/showcase/page/scenes/guarded.ts"

const throwing = (name: string) => (): never => {
  throw new Error(name)
}

describe("a scene that throws", () => {
  it("is reported from each of its functions, and does not take the page down", () => {
    const reported: Array<string> = []
    const report = (error: unknown) => reported.push((error as Error).message)
    const scene = guarded({
      game: { name: "broken" },
      track: throwing("track"),
      standings: throwing("standings"),
      aspect: throwing("aspect"),
      mount: () => ({ update: throwing("update"), resize: throwing("resize"), destroy: throwing("destroy") })
    }, report)
    assert.deepEqual([scene.track!({}), scene.standings!({}), (scene.aspect as () => number)()], [{}, [], 1.5])
    for (const each of [scene, guarded({ game: scene.game, mount: throwing("mount") }, report)]) {
      const mounted = each.mount({} as Stage)
      mounted.update({} as Frame)
      mounted.resize?.(1, 1)
      mounted.destroy()
    }
    assert.deepEqual(reported, ["track", "standings", "aspect", "update", "resize", "destroy", "mount"])
  })

  it("is told apart from other uncaught errors by its file", () => {
    assert.isTrue(isFromScene("oops", "http://127.0.0.1:8080/scene/walk.js"))
    assert.isTrue(isFromScene("oops", "http://127.0.0.1:8080/assets/phaser.esm.min-abc.js"))
    assert.isFalse(isFromScene("oops", "chrome-extension://abc/content.js"))
  })
})
