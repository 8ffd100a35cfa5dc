/** Mutants of the checks that keep the inspector private. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"

const checks = "layers/network/sockets/RequestChecks.ts"

const without = (lacks: string, file: string, from: string, to: string, caughtBy: RegExp): Mutant<null> => (
  { lacks, edits: [edit(file, from, to)], scenario: null, caughtBy }
)

export const mutants: ReadonlyArray<Mutant<null>> = [
  without("the check of the address", checks, `isLoopback(plain(socket.remoteAddress ?? ""))`, "true", /a phone/),
  without("the check for proxies", checks, "!isForwarded(headers) && isSameOrigin", "isSameOrigin", /a proxy/),
  without("the check of the origin", checks, " && isSameOrigin(headers)", "", /another site/),
  without("the check of the host", checks, "&& !isRemoteOrigin(", "&& !!(", /a rebound name/),
  without(
    "the proof in a pass",
    "layers/hosting/backend/FrameAccounts.ts",
    "passFor(id, backendToken)",
    "pass",
    /a wrong pass/
  )
]
