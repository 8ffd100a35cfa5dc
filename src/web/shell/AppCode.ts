/** Joins by a code that an app has asked for on its own screen. */
import { ClientError } from "../../client/ClientError.ts"
import { errorOf, joinByCode } from "../../client/tab/CodeJoin.ts"
import type { CodePlace } from "../../client/tab/CodeOffer.ts"
import * as Link from "../../client/tab/Link.ts"
import type { Page } from "../../client/tab/Page.ts"
import type { Entry } from "../../client/tab/SiteFolder.ts"
import { TabStore } from "../../client/TabStore.ts"
import { parseCode } from "../../protocol/Unlisted.ts"

/**
 * Resolves to the fragment of the game's link, or to null if this page has joined with that code before a reload. With
 * `isRunning`, the page has a node already, and cannot start another.
 */
export const linkOfCode = async (
  place: CodePlace & { readonly page: Page },
  { code = "", onCheck, signal }: Entry,
  name: string | null,
  isRunning: boolean
): Promise<string | null> => {
  const [memory, parsed] = [new TabStore(`hostless:code:${place.page.site}`, undefined), parseCode(String(code))]
  if (parsed === null) throw errorOf("malformed")
  if (memory.read("last") === parsed && Link.ofPage(place.page) !== null) return null
  if (isRunning) throw new ClientError("invalid", "This page is in another game. Reload it to join with a code.")
  if (typeof onCheck !== "function") throw new ClientError("invalid", "Joining by code between tabs needs onCheck.")
  const result = await joinByCode(place, { code: parsed, name, onCheck, signal })
  if (typeof result === "string") throw errorOf(result)
  memory.write("last", parsed)
  return result.fragment
}
