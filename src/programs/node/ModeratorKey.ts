/** The secret that makes this user the moderator of the games they start. It survives restarts. */
import { Effect } from "effect"
import { createHash, randomBytes } from "node:crypto"
import { mkdir } from "node:fs/promises"
import * as WholeFile from "../../layers/network/identity/WholeFile.ts"
import { stateDirectory } from "../../layers/node/directory/StateDirectory.ts"
import type { SeatToken, TokenHash } from "../../protocol/Ids.ts"

const fileName = "moderator"
const secretBytes = 32

/** Returns a new secret on each start if the directory cannot be written. */
const secretIn = async (directory: string): Promise<string> => {
  const fresh = randomBytes(secretBytes).toString("hex")
  try {
    const kept = (await WholeFile.read(directory, fileName, 1_024))?.trim().toLowerCase()
    if (kept !== undefined && /^[0-9a-f]{64}$/.test(kept)) return kept
    await mkdir(directory, { recursive: true, mode: 0o700 })
    await WholeFile.replace(directory, fileName, `${fresh}\n`)
  } catch { /* The secret is then valid only until the program exits. */ }
  return fresh
}

/** The hash of the secret, followed by `suffix`. */
const hashWith = (suffix: string): Effect.Effect<string> =>
  Effect.map(
    Effect.flatMap(stateDirectory, (directory) => Effect.promise(() => secretIn(directory))),
    (secret) => createHash("sha256").update(secret + suffix).digest("hex")
  )

export const own: Effect.Effect<TokenHash> = hashWith("") as Effect.Effect<TokenHash>

/** A token that is the same on each start. Unlike `own`, it is not in any log. */
export const tokenFor = (purpose: string): Effect.Effect<SeatToken> =>
  Effect.map(hashWith(` ${purpose}`), (hash) => hash.slice(0, 32) as SeatToken)
