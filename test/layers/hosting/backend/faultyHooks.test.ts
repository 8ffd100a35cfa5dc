/** Hooks that hang, throw or return nonsense cost only their own call. */
import { Effect, Layer, Metric } from "effect"
import { assert, it } from "vitest"
import type { AuthRequest, EffectContext } from "../../../../src/server/index.ts"
import { EffectHandler } from "../../../../src/services/index.ts"
import { failureOf, withGuests } from "../../../matrix/guests.ts"
import type { Way } from "../../../matrix/modes.ts"
import { slow } from "../../../setup/slow.ts"
import { market } from "./shop.ts"

const game = market("tick")
const failuresCounted = (): number =>
  Effect.runSync(Metric.snapshot).filter(({ metricKey }) => metricKey.name === "hostless_hook_errors_total")
    .reduce((sum, { metricState }) => sum + (metricState as unknown as { count: number }).count, 0)

const besideHangingRooms = (way: Way, ordering: "tick" | "committed") => () => {
  const onEffect = ({ item }: { item: number }) => item === 0 ? new Promise(() => {}) : item
  return withGuests(way, market(ordering), { onEffect }, async (guests, world) => {
    for (let at = 1; at <= 9; at++) {
      await (await guests.join({ room: `mail-${at}`, address: `10.0.${at}.1` })).moves.buy({ item: 0, times: 70 })
    }
    const room = await guests.join({ room: "wallet" })
    await room.moves.buy({ item: 7, times: 2 })
    await world.sleep(1_000)
    assert.deepEqual(room.view.log, ["7: 7", "7: 7"])
  })
}

slow(it)("servers answer an effect while those of nine other rooms hang", besideHangingRooms("Raft", "tick"))
slow(it)("committed nodes answer an effect while others hang", besideHangingRooms("Raft", "committed"))
slow(it)("runners answer an effect while others hang", besideHangingRooms("runners", "tick"))

slow(it)("logs a repeated failure at a bounded rate, counts every one, and still logs another", () => {
  let calls = 0
  const onEffect = ({ item }: { item: number }, { key }: EffectContext) => {
    calls++
    throw new Error(["mail is down", "wallet is down", `no row ${key}`][item])
  }
  return withGuests("Raft", game, { onEffect }, async (guests, world, logs) => {
    const before = failuresCounted()
    const linesWith = (text: string) => logs.filter((line) => line.includes(text)).length
    for (const item of [0, 1, 2]) {
      // One player's moves would wait once their share of the room's effects is used up.
      const room = await guests.join()
      await room.moves.buy({ item, times: 50 })
      await world.sleep(1_000)
    }
    assert.deepEqual([linesWith("mail is down"), linesWith("wallet is down")], [1, 1])
    assert.closeTo(linesWith("no row"), 20, 2)
    assert.isAbove(linesWith("skipped"), 0)
    assert.equal(failuresCounted() - before, calls)
  })
})

it("survives whatever onAuth throws or returns, and logs it without tokens or escape sequences", () => {
  const revoked = Proxy.revocable({}, {})
  revoked.revoke()
  const secret = "open/sesame+\"123"
  const hooks: Record<string, () => unknown> = {
    date: () => ({ id: "ada", expiresAt: { getTime: 5 } }),
    getter: () => Object.defineProperty({}, "id", { get: () => assert.fail("no session") }),
    proxy: () => Promise.reject(revoked.proxy),
    bare: () => Promise.reject(Object.assign(Object.create(null), { status: 410 })),
    nothing: () => Promise.reject(),
    long: () => Promise.reject(`\u001b[2J\u009b\u202e${"x".repeat(100_000)}`),
    own: () => Promise.reject("Bearer sesame-of-the-api, postgres://app:sesame@db, eyJhbGci.eyJzdWIi.sesame"),
    [secret]: () => Promise.reject(`${secret} ${encodeURIComponent(secret)} ${JSON.stringify(secret)}`)
  }
  const onAuth = ({ token }: AuthRequest) => (hooks[token!]?.() ?? { id: token }) as never
  return withGuests("Raft", game, { onAuth, onEffect: () => 0 }, async (guests, _, logs) => {
    for (const token of Object.keys(hooks)) {
      assert.equal(
        await failureOf(guests.join({ token })),
        "busy: The server could not check your sign-in. Try again."
      )
    }
    await guests.join({ token: "ada" })
    const lines = logs.filter((line) => line.includes("onAuth failed"))
    assert.lengthOf(lines, Object.keys(hooks).length)
    assert.match(lines.join(), /no session.*status\W+410/)
    assert.notMatch(lines.join(), /sesame|\p{C}|u001b|x{3000}/u)
  })
})

slow(it)("repeats the effect of a service that dies, interrupts itself or fails with another error", () => {
  const attempts = [Effect.die(Object.create(null)), Effect.interrupt, Effect.fail(null as never), Effect.succeed(4)]
  const service = Layer.succeed(EffectHandler, { onEffect: (_, { attempt }) => attempts[attempt - 1]! })
  return withGuests("Raft", game, service, async (guests, world) => {
    const room = await guests.join()
    await room.moves.buy({ item: 1 })
    await world.sleep(2_500)
    assert.deepEqual(room.view.log, ["1: 4"])
  })
})
