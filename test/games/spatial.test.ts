import { assert, describe, it } from "vitest"
import { ruleReturns } from "../../src/core/room/RuleReturns.ts"
import { Random, Spatial } from "../../src/entries/games.ts"
import { fc } from "../setup/chance.ts"

const origin = { x: 0, y: 0 }

const scattered = (count: number) => {
  const random = Random.source(1)
  return Array.from({ length: count }, () => ({ x: 10_000 * random(), y: 10_000 * random() }))
}

const counting = () => {
  const reads = { count: 0 }
  return {
    reads,
    ...Spatial.by((thing: Spatial.Position) => {
      reads.count++
      return thing
    })
  }
}

describe("Spatial", () => {
  it.each(
    [
      ["whole numbers", fc.integer({ min: -12, max: 12 })],
      ["tenths", fc.integer({ min: -30, max: 30 }).map((tenths) => tenths / 10)],
      ["numbers of any size", fc.double({ min: -1e15, max: 1e15, noNaN: true })],
      ["a few extremes", fc.constantFrom(0, -0, 5e-324, 1, 1e15, -1e15)]
    ] as const
  )("returns what filter does, for %s", async (_, number) => {
    const position = fc.record({ x: number, y: number })
    const lists = fc.array(position, { maxLength: 200, size: "max" })
    await fc.assert(fc.property(lists, fc.array(fc.tuple(position, position)), (list, searches) => {
      const record = Object.fromEntries(
        list.map((thing, at) => [at === 1 ? "__proto__" : at % 2 ? `k${at}` : 999 - at, thing])
      )
      for (const [a, b] of searches) {
        const [radius, box] = [Math.abs(b.x), { minX: a.x, minY: a.y, maxX: b.x, maxY: b.y }]
        const isNear = ({ x, y }: Spatial.Position) => (x - a.x) * (x - a.x) + (y - a.y) * (y - a.y) <= radius * radius
        const isInBox = ({ x, y }: Spatial.Position) => x >= a.x && x <= b.x && y >= a.y && y <= b.y
        assert.sameOrderedMembers(Spatial.near(list, a, radius), list.filter(isNear))
        assert.sameOrderedMembers(Spatial.inBox(list, box), list.filter(isInBox))
        assert.sameOrderedMembers(
          Object.entries(Spatial.near(record, a, radius)).flat(),
          Object.entries(record).filter(([, thing]) => isNear(thing)).flat()
        )
      }
    }))
  })

  it.each(
    [
      ["scattered objects", scattered(20_000)],
      ["an object far from the rest", [{ x: 1e15, y: -1e15 }, ...scattered(19_999)]],
      ["tiles", Array.from({ length: 20_000 }, (_, at) => ({ x: at % 125 * 80, y: Math.floor(at / 125) * 80 }))],
      ["a line", Array.from({ length: 20_000 }, (_, at) => ({ x: 5 * at, y: 0 }))]
    ] as const
  )("reads a collection once, and then little more than the results: %s", (_, things) => {
    const { near, reads } = counting()
    const tick = () => {
      reads.count = 0
      let found = 0
      for (let at = 1; at <= 100; at++) found += near(things, things[at * 197]!, 400).length
      ruleReturns.count++
      return [reads.count, found] as const
    }
    const [[first], , [later, found]] = [tick(), tick(), tick()]
    assert.isBelow(later, 3 * found)
    assert.approximately(first - later, things.length, 100)
  })

  it("agrees with a restored copy after a rule has changed a collection that it had searched", () => {
    const [list, record] = [scattered(500), { ...scattered(500) } as Record<number, Spatial.Position>]
    Spatial.near(list, origin, 1)
    Spatial.near(record, origin, 1)
    Object.assign(list[7]!, origin)
    record[900] = origin
    ruleReturns.count++
    assert.deepEqual(Spatial.near(list, origin, 1), [origin])
    assert.deepEqual(Spatial.near(record, origin, 1), { 900: origin })
  })

  it("follows a list that grows between searches", () => {
    const placed: Array<Spatial.Position> = []
    for (const x of [0, 1, 5, 6, 10]) if (Spatial.near(placed, { x, y: 0 }, 2).length === 0) placed.push({ x, y: 0 })
    assert.deepEqual(placed.map(({ x }) => x), [0, 5, 10])
  })

  it("names bad input, in every call", () => {
    const broken = [origin, { x: 0, y: NaN }]
    const cases: Record<string, () => unknown> = {
      "y of entry 1 is NaN, but must be a number from -1e15 to 1e15": () => Spatial.near(broken, origin, 1),
      "x of entry \"far\" is 1e+300": () => Spatial.near({ far: { x: 1e300, y: 0 } }, origin, 1),
      "x of entry 0 is undefined": () => Spatial.near([null as never], origin, 1),
      "x of entry 0 is of type string": () => Spatial.near([{ x: "1" as never, y: 0 }], origin, 1),
      "x of the centre is undefined": () => Spatial.near([], undefined as never, 1),
      "the radius is -1, but must be a number from 0": () => Spatial.near([], origin, -1),
      "the radius is Infinity": () => Spatial.near([], origin, Infinity),
      "maxY is NaN": () => Spatial.inBox([], { minX: 0, minY: 0, maxX: 0, maxY: NaN }),
      "an array or a record, but is of type Map": () => Spatial.near(new Map() as never, origin, 1),
      "an array or a record, but is of type Undefined": () => Spatial.near(undefined as never, origin, 1)
    }
    for (const [message, search] of [...Object.entries(cases), ...Object.entries(cases)]) assert.throws(search, message)
  })
})
