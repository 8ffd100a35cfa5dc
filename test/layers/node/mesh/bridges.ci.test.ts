/** A network where some nodes reach others only through a relay. `bridges.long.test.ts` covers all orders of ids. */
import { describe } from "vitest"
import { inTime } from "./checks.ts"
import { oneAfterAnother, startsOn } from "./shapes.ts"

describe("two sides joined by a single node", () => {
  // The host and node 4 are on one side. Of the other three, the bridge has the lowest id.
  inTime("play together, though the highest on the far side asks first", () => startsOn("bridge", [4, 5, 1, 2, 3]))

  // Node 2, the former bridge, is now on one of the sides.
  inTime(
    "keep playing when the bridge changes after 150 ms",
    () => oneAfterAnother([1, 4, 2, 5, 3], [1, 2, 4, 3, 5], 150)
  )
})
