/** The scenario of the inspector's mutants. */
import { Effect } from "effect"
import { admitting, passFor } from "../../../src/layers/hosting/backend/FrameAccounts.ts"
import { isLocalUser } from "../../../src/layers/network/sockets/RequestChecks.ts"
import type { Play } from "../../mutation/Mutant.ts"

const passes = (headers: object, remoteAddress = "127.0.0.1"): boolean =>
  isLocalUser({ headers: { host: "localhost:5173", ...headers }, socket: { remoteAddress } } as never)

export const play: Play<null> = () => {
  const { authenticate } = admitting({ authenticate: () => Effect.succeed({ id: "own" }) }, "right", undefined)
  const admitted = Object.entries({
    "a phone": passes({}, "10.0.0.2"),
    "a proxy": passes({ via: "1.1 proxy" }),
    "another site": passes({ origin: "http://localhost:3000" }),
    "a rebound name": passes({ host: "other.example:5173" }),
    "a wrong pass": Effect.runSync(authenticate({ token: passFor("ada", "wrong"), room: null })).id === "ada"
  }).find(([, isAdmitted]) => isAdmitted)
  return admitted === undefined ? null : `private: ${admitted[0]} was admitted`
}
