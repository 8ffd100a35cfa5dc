/**
 * Hot reloading: when the game's file changes, it is imported again and play continues from the same state under the
 * new rules. If the state no longer fits them, the room ends, as it does whenever rules throw, and a new one opens.
 */
import { Predicate, Schema } from "effect"
import { watch } from "node:fs"
import module, { type ResolveFnOutput, type ResolveHookContext } from "node:module"
import { basename, dirname } from "node:path"
import { pathToFileURL } from "node:url"
import { hasSecrets } from "../core/Secrets.ts"
import type { AnyGame } from "../games/Game.ts"
import { type Rule, transitions, wrapRules } from "../games/Mutations.ts"

/** Editors save a file in several steps, so wait for it to settle. */
const settledMs = 100

/**
 * Makes the imports of a reloaded module reload too, except for packages. This function is also run from its source
 * text, so it must not refer to anything outside itself.
 */
const bypassCache = (found: ResolveFnOutput, { parentURL }: ResolveHookContext): ResolveFnOutput => {
  const again = /[?&]again=\d+/.exec(parentURL ?? "")?.[0].slice(1)
  return again === undefined || !found.url.startsWith("file:") || found.url.includes("/node_modules/")
    ? found
    : { ...found, url: `${found.url}?${again}` }
}

/** Node 26 warns about off-thread hooks, and Node 20 has no other kind. */
const registerHooks = (): void => {
  const resolve = (name: string, context: ResolveHookContext, next: (...args: [string, object]) => ResolveFnOutput) =>
    bypassCache(next(name, context), context)
  if (parseInt(process.versions.node) >= 26) return Reflect.get(module, "registerHooks")({ resolve })
  const hooks =
    `export const resolve = async (name, context, next) => (${bypassCache})(await next(name, context), context)`
  module.register(`data:text/javascript,${encodeURIComponent(hooks)}`)
}

/** The parts of a game that nodes, rooms and pages depend on, which cannot change without a restart. */
const fixedParts = (game: AnyGame): string => {
  const { Action, Input, match, name, ordering, PrivateView, seats, tickRate, version, View } = game
  const schemas = [Input, Action, ...hasSecrets(game) ? [View, PrivateView] : []].map((schema) => String(schema?.ast))
  return JSON.stringify([name, version, ordering, seats, tickRate, match?.defaults ?? null, schemas])
}

/** A game that always delegates to the rules that `now` returns. */
const following = (first: AnyGame, now: () => AnyGame): AnyGame => {
  let rules = first
  let hasReloaded = false
  let known = new WeakSet<object>()
  const checked = (state: unknown): unknown => {
    if (rules !== now()) {
      rules = now()
      hasReloaded = true
      known = new WeakSet()
    }
    if (hasReloaded && !(Predicate.isObject(state) && known.has(state)) && !Schema.is(rules.State)(state)) {
      throw new Error("the game's file has changed, and the room's state does not match the new State schema")
    }
    return state
  }
  const remember = <A>(state: A): A => {
    if (Predicate.isObject(state)) known.add(state)
    return state
  }
  const delegate = (name: string): Rule => (state, ...rest) => {
    const rule: Rule | undefined = Reflect.get(now(), name)
    if (!transitions.includes(name)) return rule!.call(now(), state, ...rest)
    return remember(rule === undefined ? state : rule.call(now(), checked(state), ...rest))
  }
  const { bot, predict } = first
  return {
    // `away` and `back` are listed because a reload may add them.
    ...wrapRules({ ...first, away: (state) => state, back: (state) => state }, delegate),
    initial: (...given) => remember(now().initial(...given)),
    ...(predict && { predict: (view, seat, inputs) => (now().predict ?? predict)(view, seat, inputs) }),
    ...(bot && { bot: { ...bot, think: (...seen) => (now().bot ?? bot).think(...seen) } })
  }
}

/** Files that a game can import. Logs, data directories and editors' hidden files change in its directory too. */
const importable = /^[^.].*\.(?:[cm]?[jt]sx?|json|wasm)$/

/**
 * Watches the game's file. `read` imports a game from a module URL, `describe` formats an error, and `report` prints a
 * message.
 */
export const follow = (
  file: string,
  first: AnyGame,
  read: (address: string) => Promise<AnyGame>,
  describe: (error: unknown) => string,
  report: (what: string) => void
): AnyGame => {
  let now = first
  let changes = 0
  const name = basename(file)
  const again = async (change: number): Promise<void> => {
    const next = await read(`${pathToFileURL(file).href}?again=${change}`)
    if (change !== changes) return
    if (fixedParts(next) !== fixedParts(first)) {
      const schemas = hasSecrets(first) || hasSecrets(next) ? "Input, Action, View or PrivateView" : "Input or Action"
      return report(
        `${name} has changed its name, version, seats, tickRate, ordering, ${schemas}. Restart to apply that.`
      )
    }
    now = next
    report(`Reloaded ${name}. Play continues with the new rules.`)
  }
  registerHooks()
  let timer: NodeJS.Timeout | undefined
  const changed = (_event: string, entry: string | null): void => {
    if (entry !== null && entry !== name && !importable.test(entry)) return
    clearTimeout(timer)
    timer = setTimeout(() => {
      const change = ++changes
      again(change).catch((error: unknown) => {
        report(`Cannot reload ${name}, so the previous rules still apply. ${describe(error)}`)
      })
    }, settledMs)
  }
  const unwatchable = (error: Error): void => report(`Cannot watch ${name} for changes: ${error.message}`)
  try {
    watch(dirname(file), { persistent: false }, changed).on("error", unwatchable)
  } catch (error) {
    unwatchable(error as Error)
  }
  return following(first, () => now)
}
