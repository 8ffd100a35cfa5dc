/** The node's answer to `GET api/page`. */
import type { HostChanged } from "../../../protocol/Session.ts"

export interface PageInfo {
  /** The links that other players can open. Empty if the page is not shared. */
  readonly pages: ReadonlyArray<string>
  /** The command that joins this game from another computer, if the node knows it. */
  readonly command?: string
  /** The latest host change that the node has seen. */
  readonly lastChange?: HostChanged
  /** Whether the node has a data directory, so that the match and this page's key survive its restart. */
  readonly resumes?: boolean
}

export const pageInfo = async (ask: (path: string) => Promise<Response>): Promise<PageInfo> => {
  const response = await ask("api/page")
  return response.ok ? await response.json() as PageInfo : { pages: [] }
}
