/** Writes the module that stands for a game in a page. `browser/client/DescribedGame.ts` completes it there. */
import { Schema } from "effect"
import { describedTools, describedViewCodec, type DescribedViews } from "../../core/client/session/DescribedViews.ts"
import { viewCodec } from "../../core/client/session/ViewCodec.ts"
import type { AnyGame } from "../../games/Game.ts"
import { isGame } from "../../games/Given.ts"
import { describe, Undescribable } from "../../protocol/described/Describe.ts"
import type { Node } from "../../protocol/described/Description.ts"
import { Code, SourceWriter } from "../../protocol/described/Source.ts"
import { isRecord } from "../../protocol/Records.ts"
import { hasSecrets, ownViewOf, sharedViewOf } from "../../protocol/View.ts"

/** The members that a client does not read. Every other one is described, so a new member needs no code here. */
const unread: ReadonlySet<string> = new Set(["definition", "migrations", "parsing", "written"])

/** The schemas of which a client only asks whether they exist. It reads views by `DescribedViews`, and the node checks moves. */
const unchecked: ReadonlySet<string> = new Set(
  ["State", "View", "PrivateView", "Event", "Action", "Effect", "Answer", "AccountData", "Command", "Summary"]
)

const orNull = <A>(describing: () => A): A | null => {
  try {
    return describing()
  } catch (error) {
    if (error instanceof Undescribable) return null
    throw error
  }
}

const dataOf = (member: unknown, path: string): unknown => {
  if (unread.has(path)) return {}
  if (Schema.isSchema(member)) {
    const how = { leavesFilters: true, isForCodec: false }
    const ast = unchecked.has(path) ? null : orNull(() => describe(member as Schema.Schema<unknown>, how))
    return { ast: ast ?? describe(Schema.Unknown) }
  }
  if (typeof member === "function") return new Code(`absentRule(${JSON.stringify(path)})`)
  if (!isRecord(member)) return member
  const within = path === "" ? "" : `${path}.`
  return Object.fromEntries(Object.entries(member).map(([name, inner]) => [name, dataOf(inner, within + name)]))
}

/** Whether the description has a filter that only the server runs. */
const hasServerFilter = (part: unknown, seen = new Set<unknown>()): boolean => {
  if (typeof part !== "object" || part === null || seen.has(part)) return false
  seen.add(part)
  const node = part as Node
  if (node._tag === "Refinement" && node.limits === undefined) return true
  return (node._tag === "Suspend" ? [node.f()] : Object.values(part)).some((inner) => hasServerFilter(inner, seen))
}

/** Null if a page cannot read the game's views without its rules. */
export const viewsOf = (game: AnyGame): DescribedViews | null =>
  orNull(() => {
    if (game.prediction || game.predict || game.predictPrivate || game.ahead) return null
    const how = { leavesFilters: true, isForCodec: true }
    const views = {
      shared: describe(sharedViewOf(game), how),
      ...hasSecrets(game) && { own: describe(ownViewOf(game), how) }
    }
    // Both ends must agree on the member of a union that a value belongs to, which a filter may decide.
    let isAmbiguous = false
    const exactGuardOf: typeof describedTools.exactGuardOf = (ast) => {
      isAmbiguous ||= hasServerFilter(ast)
      return describedTools.exactGuardOf(ast)
    }
    const { hash } = describedViewCodec(views, game, { ...describedTools, exactGuardOf })
    return !isAmbiguous && hash === viewCodec(game).hash ? views : null
  })

/** `name` is the game's export from `file`. */
const sourceOf = (game: AnyGame, name: string, file: string): string => {
  const writer = new SourceWriter()
  const views = viewsOf(game)
  const importing = `import(${JSON.stringify(file)}).then((all) => all[${JSON.stringify(name)}])`
  const members = writer.expression(dataOf(game, ""))
  const parts = writer.expression({
    ...views && { views },
    ...(views === null || game.predictMove) && { loadRules: new Code(`() => ${importing}`) }
  })
  // The download starts with the page. `connect` reports a failure.
  const preloading = views === null ? `${importing}.catch(() => {})\n` : ""
  return `import { absentRule, describedGame } from "hostless/client"\n`
    + writer.finish(`${preloading}export default describedGame(${members}, ${parts})\n`)
}

/**
 * The modules for the games among the exports of `file`, by name. A game with `prepare` gets none, because its page may rely
 * on what that has loaded.
 */
export const describeGames = (exported: Readonly<Record<string, unknown>>, file: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(exported).flatMap(([name, value]) =>
      isGame(value) && value.prepare === undefined ? [[name, sourceOf(value, name, file)]] : []
    )
  )
