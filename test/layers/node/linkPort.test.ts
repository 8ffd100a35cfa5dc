import { Effect } from "effect"
import { assert, it } from "vitest"
import { onLinkPort } from "../../../src/layers/node/ServerStart.ts"
import { LinkError } from "../../../src/services/PeerLinks.ts"

/** The port on which a runner starts while these are taken, or null. */
const portWith = (links: { linkPort?: number; advertise?: string }, isTaken: (port: number) => boolean) => {
  let found: number | null = null
  const start = (port = 43_234) =>
    isTaken(port) ? new LinkError({ reason: "port", detail: "It is taken." }) : Effect.sync(() => void (found = port))
  Effect.runSyncExit(onLinkPort({ linkPort: links.linkPort, advertise: links.advertise }, start))
  return found
}

it.each([{}, { linkPort: 0 }, { advertise: "game-1.internal" }])(
  "a runner with %j takes the first free port",
  (links) => {
    assert.deepEqual([0, 43_236, Infinity].map((free) => portWith(links, (port) => port < free)), [
      43_234,
      43_236,
      null
    ])
  }
)

it.each([{ linkPort: 43_234 }, { advertise: "10.0.0.1:5000" }])("a runner with %j insists on its port", (links) => {
  assert.isNull(portWith(links, (port) => port === 43_234))
})
