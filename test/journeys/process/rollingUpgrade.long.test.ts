/** The nodes of a `--quorum` cluster are upgraded from the previous release one by one. */
import { test } from "vitest"
import { previousVersion, whyNoPrevious } from "../../compat/previous.ts"
import { continues, oldCluster, untilPlaying } from "./upgrading.ts"

test.for(["SIGTERM", "SIGKILL"] as const)(
  `a rolling upgrade from ${previousVersion} loses nothing when the nodes are stopped with %s`,
  async (signal, { skip }) => {
    const reason = whyNoPrevious()
    if (reason !== null) skip(reason)
    const members = await oldCluster()
    for (const member of members) {
      member.node.signal(signal)
      await member.node.end()
      await untilPlaying(members.filter((other) => other !== member))
      await member.start()
      await untilPlaying(members)
    }
    await continues(members, [], members)
  }
)
