/** For every kind of disk failure, the node exits with a message and the others keep playing. */
import { describe, test } from "vitest"
import { disks, mayMount } from "./broken.ts"
import { outlivesDisk } from "./brokenDisks.ts"

describe("the successor exits, and the others keep playing, when its disk reports", () => {
  for (const code of Object.keys(disks) as ReadonlyArray<keyof typeof disks>) {
    test.skipIf(!mayMount)(code, () => outlivesDisk(code))
  }
})
