/** Clients and gateways with different versions of a game. */
import { assert, expect, it } from "vitest"
import { notebook } from "../actions/notebook.ts"
import { WebStorage } from "../evenings/Browser.ts"
import { withPools } from "./pools.ts"

const one = notebook("tick")
const two = { ...one, version: 2 }

it("an old client is outdated at a new gateway, and a new one passes over an old gateway", () =>
  withPools(async ({ join, pool, world }) => {
    const [old, next] = [await pool(one), await pool(two)]
    await expect(join(one, () => [next])).rejects.toMatchObject({ reason: "version", isOutdated: true })

    const [balancer, storage] = [{ target: old }, new WebStorage()]
    const ada = await join(one, () => [balancer.target], { storage })
    const stored = storage.getItem("hostless:app:notebook:seat")
    ada.onError(() => {})
    const sent = [1, 2].map((note) => ada.send({ note }).catch(({ reason }) => reason))
    ada.setInput({ note: 3 })
    balancer.target = next
    old.hangUp()
    assert.deepEqual(await Promise.all(sent), ["unknown", "cancelled"])
    assert.deepEqual([ada.connection.status, ada.connection.error?.reason], ["outdated", "version"])
    assert.equal(storage.getItem("hostless:app:notebook:seat"), stored)

    const bo = await join(two, () => [old, next], { spectate: true })
    assert.deepEqual([bo.view, bo.players], [{}, []])
    balancer.target = old
    const joining = join(two, () => [balancer.target])
    await world.sleep(3_000)
    balancer.target = next
    assert.equal((await joining).connection.status, "connected")
    const error = await join(two, () => [old], { timeoutMs: 2_000 }).catch((thrown) => thrown)
    assert.deepEqual([error.reason, error.isOutdated], ["version", undefined])
    assert.include(error.message, "runs notebook version 1, but this app has version 2")
  }))
