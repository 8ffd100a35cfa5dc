import { Effect, Option } from "effect"
import { assert, it } from "vitest"
import * as LinkListener from "../../../src/layers/network/links/LinkListener.ts"
import { placed } from "../../../src/layers/node/Placement.ts"
import { Lan } from "../../journeys/process/nodes.ts"

interface Asked {
  readonly linkPort?: number
  readonly advertise?: string
  readonly dataDir?: string
}

/** The ports on which a server starts while `taken` ports from the usual one on are in use, or why it does not. */
const startsWith = ({ advertise, dataDir, linkPort }: Asked, taken: number): Promise<ReadonlyArray<unknown>> =>
  Effect.runPromise(Effect.scoped(Effect.gen(function*() {
    const ip = new Lan().nextAddress()
    for (let at = 0; at < taken; at++) yield* LinkListener.bind(ip, [43_234 + at])
    const given = {
      ip: Option.some(ip),
      advertise: Option.fromNullable(advertise),
      linkPort: Option.fromNullable(linkPort),
      dataDir: Option.fromNullable(dataDir),
      storage: Option.some(dataDir === undefined ? { url: "postgres://" } : "embedded" as const)
    }
    const starts: Array<unknown> = []
    yield* placed("server", given, ({ linkPort: port }) =>
      Effect.gen(function*() {
        starts.push(port)
        // Nobody can take the port while the rest is being built.
        assert.isTrue(yield* Effect.isFailure(Effect.scoped(LinkListener.bind(ip, [port!]))))
      })).pipe(Effect.catchAll((error) => Effect.sync(() => starts.push("reason" in error ? error.reason : error))))
    return starts
  })))

it.each([{}, { linkPort: 0 }, { advertise: "game-1.internal" }])(
  "a server with %j starts once, on the first free port",
  async (asked) => {
    assert.deepEqual(await startsWith(asked, 0), [43_234])
    assert.deepEqual(await startsWith(asked, 2), [43_236])
    assert.deepEqual(await startsWith(asked, 64), ["port"])
  }
)

it.each([{ linkPort: 43_234 }, { advertise: "10.0.0.1:5000" }])(
  "a server with %j insists on its port",
  async (asked) => {
    assert.deepEqual(await startsWith(asked, 1), ["port"])
  }
)

it("a server on the embedded storage needs no port", async () => {
  assert.deepEqual(await startsWith({ dataDir: "data" }, 64), [43_234])
})
