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

/**
 * What a page gets of each member: all of it as data, or only that it exists. It reads views by `DescribedViews`, and the node
 * checks moves. A member that is missing here is a type error.
 */
const inPage: Readonly<Record<Exclude<keyof AnyGame, "~types">, "whole" | "presence">> = {
  absenceMs: "whole",
  AccountData: "presence",
  Action: "presence",
  actionBytesMax: "whole",
  ahead: "presence",
  Answer: "presence",
  bot: "presence",
  Command: "presence",
  contextView: "presence",
  datedTimers: "whole",
  definition: "presence",
  Effect: "presence",
  Event: "presence",
  has: "whole",
  hasGainedStep: "presence",
  hasSecrets: "whole",
  initial: "presence",
  Input: "whole",
  invariant: "presence",
  lifetime: "whole",
  lobbyView: "presence",
  match: "whole",
  migrations: "presence",
  moves: "whole",
  name: "whole",
  options: "whole",
  ordering: "whole",
  outcome: "presence",
  parsing: "presence",
  playerOptions: "whole",
  predict: "presence",
  prediction: "whole",
  predictMove: "presence",
  predictPrivate: "presence",
  prepare: "presence",
  privateView: "presence",
  PrivateView: "presence",
  queue: "whole",
  rateLimit: "whole",
  remembers: "presence",
  replays: "whole",
  rewind: "whole",
  run: "presence",
  seats: "whole",
  shownTimers: "whole",
  startsAfreshAt: "whole",
  State: "presence",
  stateIn: "presence",
  summary: "presence",
  Summary: "presence",
  tickRate: "whole",
  undoVersion: "whole",
  version: "whole",
  view: "presence",
  View: "presence",
  written: "presence"
}

const orNull = <A>(describing: () => A): A | null => {
  try {
    return describing()
  } catch (error) {
    if (error instanceof Undescribable) return null
    throw error
  }
}

const placeholderOf = (member: unknown, path: string): unknown =>
  Schema.isSchema(member)
    ? { ast: describe(Schema.Unknown) }
    : typeof member === "function"
    ? new Code(`absentRule(${JSON.stringify(path)})`)
    : member && {}

const dataOf = (member: unknown, path: string): unknown => {
  if (Schema.isSchema(member)) {
    const ast = orNull(() => describe(member as Schema.Schema<unknown>, { leavesFilters: true, isForCodec: false }))
    return ast === null ? placeholderOf(member, path) : { ast }
  }
  if (typeof member === "function") return placeholderOf(member, path)
  if (!isRecord(member)) return member
  return Object.fromEntries(Object.entries(member).map(([name, inner]) => [name, dataOf(inner, `${path}.${name}`)]))
}

const membersOf = (game: AnyGame): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(game).map(([name, member]) => [
      name,
      inPage[name as keyof typeof inPage] === "whole" ? dataOf(member, name) : placeholderOf(member, name)
    ])
  )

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
  const members = writer.expression(membersOf(game))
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
