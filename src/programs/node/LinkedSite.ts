/** Reads the settings of the site behind a game's link. */
import { Effect } from "effect"
import { constVoid } from "effect/Function"
import { readSite, SiteError } from "../../browser/client/tab/SiteSettings.ts"
import { credentialsUrl, relayUrl, splitRelays } from "../../browser/webrtc/ServerUrls.ts"
import { reasonAt } from "../cli/Unreachable.ts"

export interface Unreadable {
  /** A message for the user. */
  readonly problem: string
  /** Whether the server answered that there is no such file. */
  readonly isMissing: boolean
}

const explain = Effect.fnUntraced(function*(folder: string, error: Error): Effect.fn.Return<Unreadable> {
  const status = error instanceof SiteError ? error.status : undefined
  const reason = status === null ? yield* reasonAt(`${folder}hostless.json`) : null
  const problem = reason === null ? error.message : `Cannot read ${folder}hostless.json. ${reason.text}`
  return { problem: problem.replace(/\.?$/, "."), isMissing: status === 404 }
})

const readIn = (folder: string) =>
  Effect.map(
    Effect.tryPromise({
      try: (signal) => readSite(`${folder}node/`, signal, constVoid),
      catch: (error) => error as Error
    }),
    (site) => ({
      ...site,
      folder,
      relays: site.relays.flatMap(splitRelays).map((text) => relayUrl(text, folder) ?? text),
      turnCredentials: site.turnCredentials && (credentialsUrl(site.turnCredentials, folder) ?? site.turnCredentials)
    })
  )

/** The settings with absolute URLs, and the `folder` that has them. The caller reports `unknownKeys`. */
export const read = (link: string, timeoutMs: number) => {
  const { href, pathname } = new URL(link)
  const parent = new URL(".", href).href
  // A last part without a dot is either a folder whose final slash was left out, or a page or a route of the app.
  const folder = /\/[^/.]+$/.test(pathname) ? new URL(`${pathname}/`, href).href : parent
  return readIn(folder).pipe(
    Effect.catchIf(() => folder !== parent, (error) => Effect.orElseFail(readIn(parent), () => error)),
    Effect.timeoutFail({ duration: timeoutMs, onTimeout: () => new Error(`${folder} does not answer`) }),
    Effect.flipWith(Effect.flatMap((error) => explain(folder, error)))
  )
}
