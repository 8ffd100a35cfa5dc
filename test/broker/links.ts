/** Runs the package's exported link and discovery suites through real brokers. */
import { describe, test } from "vitest"
import type * as BrokerTransport from "../../src/layers/broker/BrokerTransport.ts"
import type * as Testing from "../../src/testing/index.ts"
import { kinds, serverFor } from "./servers.ts"

/** Import the built package, as other packages would. */
const exported: string = "hostless/testing"
const { brokerSuite } = await import(exported) as typeof Testing
const { BrokerTransport: Built } = await import("hostless/layers" as string) as {
  readonly BrokerTransport: typeof BrokerTransport
}

/** Tests with hundreds of connections, each of which also connects to the broker. */
export const isLarge = (name: string): boolean => name.startsWith("full:")

/** Runs the selected tests of the suites through real brokers. */
export const links = (takes: (name: string) => boolean): void => {
  for (const { make, missing, name } of kinds) {
    describe.skipIf(missing !== null)(missing === null ? `through ${name}` : `${name}: ${missing}`, () => {
      const server = serverFor(make)
      // A suite with no selected tests would count as failed, so suite names become part of the test names.
      const within: Array<string> = []
      const inSuite: Testing.Harness["describe"] = (name, body) => {
        within.push(name)
        body()
        within.pop()
      }
      const some: Testing.Harness["test"] = (name, body, timeoutMs) =>
        takes(name) && test([...within, name].join(" > "), body, timeoutMs)
      brokerSuite(name, () => Built.layerOf(server().url), { describe: inSuite, test: some })
    })
  }
}
