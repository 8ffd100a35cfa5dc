/**
 * One journey for each transport. A busy machine looks like a split network, which may undo moves unless there is a
 * quorum. So only a cluster with a quorum runs with the default timeouts.
 */
import { Redacted } from "effect"
import { describe, test } from "vitest"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import { kinds, serverFor } from "../broker/servers.ts"
import { nodes } from "./deployments.ts"
import { beginJourney, keptSeats } from "./journey.ts"
import { relaxed } from "./machine.ts"
import { relays } from "./relays.ts"

const outlivesHost = async (options: Parameters<typeof nodes>[0]): Promise<void> => {
  const { loseHost } = await beginJourney(await nodes(options))
  await loseHost()
}

describe("every move counts once when the host is killed", () => {
  test.each(["tcp", "udp"])(
    "over %s, with a quorum and the default timeouts",
    (transport) => outlivesHost({ command: "serve", args: ["--transport", transport, "--quorum"], env: {} })
  )

  for (const { make, missing, name } of kinds) {
    describe.skipIf(missing !== null)(missing ?? "through a broker", () => {
      const server = serverFor(make)
      test(
        name,
        () => outlivesHost({ command: "play", isApart: true, env: { ...relaxed(), GAME_TRANSPORT: server().url } })
      )
    })
  }

  test("over WebRTC", async () =>
    outlivesHost({
      command: "play",
      isApart: true,
      // Unlike `hostless meet`, this relay cannot carry the game if WebRTC fails.
      args: ["--relay", await relays["another project's relay"]().firstLine()],
      founderArgs: ["--private"],
      env: { ...relaxed(4_000), ...keptSeats, GAME_JOIN: Redacted.value(Invitation.create()) }
    }))
})
