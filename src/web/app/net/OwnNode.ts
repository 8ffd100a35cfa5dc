/** The page's node if it runs in this tab, as it does on a site that `hostless build` has written. */
import type { NodeInTab } from "../../../client/tab/NodeInTab.ts"
import { loadShell } from "../../../client/tab/SiteFolder.ts"
import type { Endpoint } from "../../../client/Transport.ts"
import type { PageInfo } from "./PageInfo.ts"
import * as Place from "./Place.ts"

export interface OwnNode {
  readonly endpoint: Endpoint
  /** Answers the requests that a Node process would answer over HTTP. */
  readonly ask: (path: string, body?: string | Blob) => Promise<Response>
  readonly invite: () => void
}

const asker = (node: NodeInTab): OwnNode["ask"] => {
  let game: Promise<Response> | null = null
  return async (path, body) => {
    if (path === "game") return (await (game ??= fetch(Place.beside("game.json"), { cache: "no-cache" }))).clone()
    if (path === "api/page") {
      return new Response(JSON.stringify({ pages: [node.link], resumes: true } satisfies PageInfo))
    }
    const { isDone, text } = await node.order({ path, body: typeof body === "string" ? body : "" })
    return new Response(text, { status: isDone ? 200 : 409 })
  }
}

/** Resolves once the player has started a game or opened a link, and the node runs. The shell explains any failure. */
export const start = async (folder: string): Promise<OwnNode> => {
  const shell = await loadShell(folder)
  const node = await shell.open(false)
  Place.useSession(node.storage)
  return { endpoint: node.endpoint, ask: asker(node), invite: shell.invite }
}
