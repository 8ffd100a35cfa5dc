/** Networks where some nodes reach others only through a relay. Everyone can play, whatever the order of the ids. */
import { describe } from "vitest"
import { soaked } from "../../../setup/soak.ts"
import { inTime } from "./checks.ts"
import { cutDuringPlay, oneAfterAnother, orders, type Shape, shapes, startsOn } from "./shapes.ts"

const elections = {
  "bully": {},
  "bully, with a quorum": { settings: { quorum: true } },
  "Raft": { election: "raft" }
} as const

describe("two sides joined by a single node from the start", () => {
  for (const order of soaked(orders.filter((_, i) => i % 7 === 0), orders)) {
    inTime(order.join(""), () => startsOn("bridge", order))
  }
})

describe("a network that is cut during play into", () => {
  const cases = Object.entries(elections).flatMap(([by, options]) =>
    (Object.keys(shapes) as ReadonlyArray<Shape>).map((shape) => ({ by, options, shape }))
  )
  for (const [i, { by, options, shape }] of cases.entries()) {
    // Different orders each time, so that none of the 120 orders is in two lists.
    for (const order of soaked([i + 40 * (i % 3)], [i, i + 40, i + 80]).map((at) => orders[at]!)) {
      inTime(`a ${shape} of ${order.join("")}, by ${by}`, () => cutDuringPlay(shape, order, options))
    }
  }
})

describe("a bridge that is replaced by another", () => {
  const pairs = Array.from({ length: 40 }, (_, i) => [orders[3 * i]!, orders[(21 * i + 31) % orders.length]!] as const)
  for (const [first, second] of soaked(pairs.filter((_, i) => i % 8 === 0), pairs)) {
    for (const wholeForMs of [150, 400]) {
      inTime(
        `${first.join("")}, ${wholeForMs} ms later ${second.join("")}`,
        () => oneAfterAnother(first, second, wholeForMs)
      )
    }
  }
})
