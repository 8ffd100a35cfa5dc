/** What the page does while its node stays down: it navigates to another node's page, or finds out what is wrong. */
import { Effect } from "effect"
import type { Client } from "../../../client/Client.ts"
import { backoffMs, sleep } from "../../../client/Connection.ts"
import type { Endpoint } from "../../../client/Transport.ts"
import * as NodeLink from "../../../core/screen/NodeLink.ts"
import type { Luggage } from "../../../protocol/Moving.ts"
import type { Carried } from "./Carried.ts"
import { leaveAt, withCarried } from "./Moving.ts"

export interface Belongings {
  /** The seat to carry over to another node's page. */
  readonly luggage: () => Luggage["seat"]
  /** What the page shows, to carry over as well. */
  readonly carried: () => Carried
}

/**
 * Moves to the first node that accepts this page. The page navigates instead of only changing its socket, so that a
 * reload, the scene and the HTTP API keep working. An HTTPS page can only reach other HTTPS pages.
 */
export const seek = async ({ cluster, connection, link }: Client, own: Endpoint, page: Belongings): Promise<void> => {
  if (!NodeLink.seeks(link)) return
  for (const other of cluster?.elsewhere ?? []) {
    const address = await Effect.runPromise(leaveAt(other.page, page.luggage()))
    if (address === null) continue
    connection.put({ _tag: "refuge", name: other.name })
    location.replace(withCarried(address, page.carried()))
    // Navigation has started. If it fails, reconnecting continues after this pause.
    return sleep(backoffMs.max)
  }
  const admission = await own.probe()
  connection.put({ _tag: "alone", door: admission === "origin" ? "open" : admission })
}
