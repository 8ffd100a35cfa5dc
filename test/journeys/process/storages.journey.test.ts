/** One journey for each storage. */
import { describe, test } from "vitest"
import { nodes, runners } from "./deployments.ts"
import { beginJourney, keptSeats } from "./journey.ts"
import { relaxed } from "./machine.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const env = { ...relaxed(), ...keptSeats }

describe("every move counts once when the host is killed, and then every process", () => {
  test.each(
    [
      // Without `ack`, play may run ahead of a slow disk.
      ["the journal", { command: "play", args: ["--journal-sync", "ack"], env }],
      ["a committed game's Raft log", { command: "play", ordering: "committed", env: keptSeats }]
    ] as const
  )("with %s", async (_, options) => {
    const { loseAll, loseHost } = await beginJourney(await nodes(options))
    await loseHost()
    await loseAll()
  })

  test.skipIf(!hasPostgres)("with PostgreSQL, which crashes too (skipped without it)", async () => {
    const { crash, start, url } = await postgres()
    const { loseAll, loseHost, untilStored } = await beginJourney(await runners(env, url))
    await loseHost()
    await untilStored()
    await loseAll(() => crash().then(start))
  })
})
