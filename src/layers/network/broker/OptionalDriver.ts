/** Broker drivers whose client library is an optional peer dependency. */
import { Effect, Layer } from "effect"
import { type Broker, BrokerError } from "../../../services/network/Broker.ts"
import { isMissing } from "../sockets/Missing.ts"
import type { BrokerDriver } from "./BrokerDriver.ts"
import * as BrokerSession from "./BrokerSession.ts"
import type { BrokerUrl } from "./BrokerUrl.ts"

/** Imports the driver's module on first use, so that `hostless/layers` loads without `library` being installed. */
export const make = (library: string, load: () => Promise<{ readonly driver: (url: BrokerUrl) => BrokerDriver }>) => {
  const loaded = (url: BrokerUrl): Effect.Effect<BrokerDriver, BrokerError> =>
    Effect.tryPromise({ try: load, catch: (error) => error }).pipe(
      Effect.catchAll((error) =>
        isMissing(error, library)
          ? new BrokerError({
            reason: "missing",
            detail: `The broker ${url.name} needs a client library that is not installed. Run "npm install ${library}".`
          })
          : Effect.die(error)
      ),
      Effect.map(({ driver }) => driver(url))
    )
  return {
    driver: (url: BrokerUrl): BrokerDriver => ({
      name: url.name,
      connect: (events) => Effect.flatMap(loaded(url), (driver) => driver.connect(events))
    }),
    layer: (url: BrokerUrl): Layer.Layer<Broker, BrokerError> =>
      Layer.unwrapEffect(Effect.map(loaded(url), (driver) => BrokerSession.layer(driver)))
  }
}
