/** Runs the package's exported link and discovery suites through real brokers. */
import { describe, test } from "vitest"
import type * as BrokerTransport from "../../../src/layers/network/broker/BrokerTransport.ts"
import type * as Testing from "../../../src/tools/transportkit/index.ts"
import { kinds, serverFor } from "./servers.ts"

/** Import the built package, as other packages would. */
const exported: string = "hostless/testing"
const { brokerSuite } = await import(exported) as typeof Testing
const { BrokerTransport: Built } = await import("hostless/layers" as string) as {
  readonly BrokerTransport: typeof BrokerTransport
}

for (const { make, missing, name } of kinds) {
  describe.skipIf(missing !== null)(missing === null ? `through ${name}` : `${name}: ${missing}`, () => {
    const server = serverFor(make)
    brokerSuite(name, () => Built.layerOf(server().url), { describe, test })
  })
}
