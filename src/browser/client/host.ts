/** Runs a node in this browser tab, and connects to it. */
import type { AnyGame } from "../../games/Game.ts"
import { gameProblem } from "../../games/Given.ts"
import { ClientError } from "./ClientError.ts"
import { connectInFrame } from "./connect.ts"
import type { GameRoom } from "./Context.ts"
import type { HostOptions, TabRoom } from "./HostOptions.ts"
import { siteFolder } from "./tab/SiteFolder.ts"

/**
 * Starts or joins a game that runs in its players' tabs. The game's link replaces the page's URL, so that a reload returns
 * to the same seat. A tab that joins waits until it finds a host or `signal` aborts. Rejects with a `ClientError`.
 * @example
 * ```ts
 * import { host } from "hostless/client"
 * import { Gather } from "hostless/games"
 *
 * const room = await host({ game: Gather, name: "Ada" })
 * console.log(`Invite others with ${room.link}`)
 * ```
 */
export const host = async <G extends AnyGame>(options: HostOptions<G>): Promise<GameRoom<G> & TabRoom<G>> => {
  const gameMistake = gameProblem("host()", options.game)
  if (gameMistake !== null) throw new ClientError("invalid", gameMistake)
  if (globalThis.document === undefined) {
    throw new ClientError("invalid", "host() needs a browser. In Node, use LanNode or connect().")
  }
  // @ts-expect-error As in `connect`. The inspector sees only the dev server's nodes, so its frames play there.
  if (!import.meta.env?.PROD && "hostlessFrame" in globalThis) return connectInFrame(options) as Promise<never>
  const folder = siteFolder()
  if (folder === null && options.worker === undefined) {
    throw new ClientError("invalid", "host() needs the worker option, unless \"hostless build\" has written the page.")
  }
  return (await import("./tab/Hosting.ts")).hostInBrowser(options, folder) as Promise<never>
}
