import { Effect } from "effect"
import { assert, describe } from "vitest"
import { checkEveryMs, joinsMax } from "../../../../src/core/network/admission/JoinQueue.ts"
import { sourceOf } from "../../../../src/core/network/admission/Source.ts"
import { Capacity } from "../../../../src/services/clients/Capacity.ts"
import type { Served } from "../../../../src/services/clients/ServedClient.ts"
import { token } from "../../http/page/gatewayHouse.ts"
import { inTime } from "../../node/mesh/checks.ts"
import { type DeskScreen, house, joining, settle } from "./sessionsFixture.ts"

const holder = token(1)
const client = (served: Served): Served => ({ ...served, hasSeat: (_, given) => given === holder })
const claiming = (given: string) => ({ ...joining("main", given), returns: true })
/** It takes a turn, and never sends the `join` that would end it. */
const stall = (screen: DeskScreen): void => screen.tell({ _tag: "open", room: "main", options: { goal: 9 } })

describe("the queue of joins", () => {
  inTime("passes clients that stall, and takes seat holders first and false claims last", () =>
    Effect.gen(function*() {
      const { open } = yield* house({ client })
      const crowd = Array.from({ length: 3 * joinsMax }, () => open())
      crowd.forEach(stall)
      yield* settle
      const [newcomer, liar, returning] = [open(), open(), open()]
      yield* newcomer.join("main", token(2))
      yield* liar.say(claiming(token(3)))
      yield* returning.say(claiming(holder))
      const places = (screen: DeskScreen) => screen.all("queued").map(({ place }) => place)
      assert.deepEqual([newcomer, liar, returning].map(places), [[2 * joinsMax + 1], [1], [2]])
      while (returning.last("seated") === undefined) yield* Effect.sleep(checkEveryMs)
      assert.isUndefined(newcomer.last("seated") ?? liar.last("seated"))
      yield* Effect.sleep(1_000)
      assert.deepEqual([returning, newcomer, liar].map((one) => Number(one.last("seated")?.seat)), [1, 2, 3])
    }))

  inTime(
    "turns away everybody above the limit who proves no seat, and then an address that keeps lying",
    () =>
      Effect.gen(function*() {
        const { open, screens } = yield* Effect.provideService(house({ client }), Capacity, { screens: 4, rooms: 4 })
        for (let at = 0; at < 4; at++) open(false, `10.0.0.${at}`)
        const [newcomer, idle] = [open(false, "10.0.1.1"), open(false, "10.0.1.2")]
        assert.isFalse(screens.hasMargin(sourceOf("10.0.1.3")))
        yield* newcomer.join("main", token(2))
        yield* Effect.sleep(2_500)
        assert.deepEqual([newcomer.ends, idle.ends], [["busy"], ["busy"]])
        yield* Effect.all([newcomer.gone, idle.gone])
        let claims = 0
        for (; screens.hasMargin(sourceOf("10.0.2.1")); claims++) {
          const liar = open(false, "10.0.2.1")
          yield* liar.say(claiming(token(3)))
          assert.deepEqual([liar.ends, liar.all("seated", "snapshot")], [["busy"], []])
          yield* liar.gone
        }
        assert.equal(claims, 8)
        const returning = open(false, "10.0.3.1")
        yield* returning.say(claiming(holder))
        yield* Effect.sleep(3_000)
        assert.deepEqual([returning.ends, returning.all("seated").length], [[], 1])
      })
  )
})
