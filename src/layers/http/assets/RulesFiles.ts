/**
 * Serves the source of a game's rules to the built-in page, which needs `View` and `ahead` to read binary views. Its
 * modules are looked up by name in a fixed table, so a request never reaches the game's directory.
 */
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect } from "effect"
import { join } from "node:path"
import type { AnyGame } from "../../../games/Game.ts"
import * as PageFiles from "./PageFiles.ts"

/** The packages that rules may import in a browser, and the names of their bundles (see scripts/build-tab.js). */
export const libraries: ReadonlyMap<string, string> = new Map([
  ["effect", "rules-effect"],
  ["effect/Schema", "rules-schema"],
  ["hostless/games", "rules-games"]
])

/** The rules as browser modules. They import each other as `./NAME`, and a library as `./BUNDLE.js`. */
export interface Modules {
  /** The name of the game's own module. It depends on the contents of all of them. */
  readonly entry: string
  readonly sources: ReadonlyMap<string, string>
}

/** Why the page cannot use the rules. */
export interface Unusable {
  readonly problem: string
}

export type Source = Effect.Effect<Modules | Unusable>

const source = Symbol.for("hostless/RulesSource")

/** Attaches the source to a game that was loaded from a file. Copies of the game keep it. */
export const withSource = (game: AnyGame, given: Source): AnyGame => Object.assign({ ...game }, { [source]: given })

export interface RulesFiles {
  /** Where the page finds the rules, or why it cannot use them. Null if there are none to serve. */
  readonly offer: Effect.Effect<{ readonly path: string } | Unusable | null>
  readonly module: PageFiles.PageFiles["client"]
}

const script = (text: string): HttpServerResponse.HttpServerResponse =>
  HttpServerResponse.text(text, {
    contentType: "text/javascript; charset=utf-8",
    headers: { "cache-control": "no-cache" }
  })

/** Whether this is a library's bundle, or a chunk that one may import. */
const isLibrary = (name: string): boolean =>
  [...libraries.values()].some((bundle) => name === `${bundle}.js`) || /^shared-[\w-]{8}\.js$/.test(name)

export const make = (webRoot: string | null, game: AnyGame | null): RulesFiles => {
  const rules: Source | undefined = game === null ? undefined : Reflect.get(game, source)
  if (rules === undefined || webRoot === null) {
    return { offer: Effect.succeed(null), module: () => Effect.succeed(PageFiles.notFound) }
  }
  // The page uses the same libraries as the Worker of a site.
  const prebuilt = PageFiles.make(join(webRoot, "../tab/node"), null)
  return {
    offer: Effect.map(rules, (found) => "problem" in found ? found : { path: `rules/${found.entry}` }),
    module: (name, request) =>
      Effect.flatMap(rules, (found) => {
        const text = "problem" in found ? undefined : found.sources.get(name)
        if (text !== undefined) return Effect.succeed(script(text))
        return isLibrary(name) ? prebuilt.client(name, request) : Effect.succeed(PageFiles.notFound)
      })
  }
}
