/** Where a data directory has the embedded storage of a game and cluster. */
import { createHash } from "node:crypto"
import { join } from "node:path"
import { expandHome } from "../../../network/identity/UserPath.ts"

/** The hash separates names that differ only in case, or in characters that a file's name cannot have. */
export const fileIn = (dataDir: string, game: string, cluster: string): string => {
  const hash = createHash("sha256").update(JSON.stringify([game, cluster])).digest("hex").slice(0, 8)
  return join(expandHome(dataDir), `${`${game}-${cluster}`.replace(/[^\w-]/g, "_")}-${hash}.sqlite`)
}
