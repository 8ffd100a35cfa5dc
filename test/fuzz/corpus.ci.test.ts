/** Every input in the fuzzing corpus is accepted or rejected without throwing. `npm run fuzz` looks for more. */
import { afterAll, assert, describe, it } from "vitest"
import { slow } from "../setup/slow.ts"
import * as Corpus from "./corpus.ts"
import { targets } from "./targets.ts"

afterAll(async () => {
  for (const { close } of targets) await close?.()
})

const costly = new Set(["frames", "links of an acceptor", "links of a dialer"])

describe("the corpus", () => {
  for (const target of targets) {
    const define = costly.has(target.name) ? slow(it) : it
    define(`breaks nothing: ${target.name}`, async () => {
      const inputs = Corpus.read(Corpus.small, target)
      assert.isNotEmpty(inputs)
      for (const input of [...inputs, ...target.seeds()]) await target.run(input)
    })
  }
})
