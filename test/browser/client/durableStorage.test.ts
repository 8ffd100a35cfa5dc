import { assert, it } from "vitest"
import type { DurableStorage } from "../../../src/browser/client/saved/DurableStorage.ts"
import { Browser } from "../../layers/tab/evenings/Browser.ts"
import { Thread, World } from "../../layers/tab/evenings/World.ts"

const story = (tell: (open: () => Promise<DurableStorage>, browser: Browser, world: World) => Promise<void>) => () => {
  const [world, browser] = [new World(1), new Browser("Ada")]
  const open = async () => {
    await world.sleep(100)
    const { durable } = browser.profile(new Thread(world).clock, {})
    await durable.restore()
    return durable
  }
  return world.run(() => tell(open, browser, world))
}

it(
  "a failing backup is reported, replaces nothing newer, and catches up",
  story(async (open, browser, world) => {
    ;(await open()).set("key", "old")
    const storage = await open()
    browser.isFull = true
    storage.set("key", "new")
    assert.deepEqual([(await open()).get("key"), storage.isSaved], ["new", false])
    browser.isFull = false
    await world.sleep(6_000)
    browser.local.items.clear()
    assert.deepEqual([(await open()).get("key"), storage.isSaved], ["new", true])
  })
)

it(
  "the backup stands in for a full localStorage",
  story(async (open, browser) => {
    browser.local.setItem = () => assert.fail("QuotaExceededError")
    assert.isFalse((await open()).set("key", "value"))
    const storage = await open()
    assert.deepEqual([storage.keys(), storage.get("key")], [["key"], "value"])
  })
)

it(
  "a removed entry leaves nothing behind after a day",
  story(async (open, browser, world) => {
    for (const value of ["value", null]) (await open()).set("key", value)
    await world.sleep(86_400_000)
    await open()
    await world.sleep(100)
    assert.deepEqual([browser.local.length, browser.backup.size], [0, 0])
  })
)
