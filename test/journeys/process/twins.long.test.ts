/** Real nodes that start from copies of one data directory, on each transport. */
import { strict as assert } from "node:assert"
import { copyFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { kinds, serverFor } from "../broker/servers.ts"
import { agreed, Lan, temporaryDirectory, untilAll } from "./nodes.ts"

const copyStops = async (transport: string, args: ReadonlyArray<string>) => {
  const lan = new Lan()
  const [original, copy] = [temporaryDirectory(), temporaryDirectory()]
  const options = (directory: string) => ({
    env: { GAME_TRANSPORT: transport },
    args: ["--data-dir", directory, ...args]
  })
  const first = await lan.start({ ...options(original), name: "original" })
  const [before] = await untilAll("a host", [first], agreed)
  copyFileSync(join(original, "identity.json"), join(copy, "identity.json"))

  const second = lan.launch(options(copy))
  assert.equal((await second.end(60_000)).code, 1)
  assert.match(second.stderr, /^hostless: .*original at .* has the same id .* is a copy .* empty --data-dir/m)
  await untilAll("the original to play on", [first], (status) => status.clock > before!.clock + 60)
}

test("the copy stops over TCP", () => copyStops("tcp", []))
test("the copy stops over UDP, with a quorum", () => copyStops("udp", ["--quorum"]))

for (const { make, missing, name } of kinds) {
  describe.skipIf(missing !== null)(missing ?? `through ${name}`, () => {
    const server = serverFor(make)
    test("the copy stops", () => copyStops(server().url, []))
  })
}
