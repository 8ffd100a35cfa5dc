/**
 * Rules that are written while they are played: whenever the game's file changes it is read anew, and play goes on by it from
 * the same state. Where that does not fit any more the room ends, as with all rules that throw, and a new one is open.
 */
import { Schema } from "effect"
import { watch } from "node:fs"
import module, { type ResolveFnOutput, type ResolveHookContext } from "node:module"
import { basename, dirname } from "node:path"
import { pathToFileURL } from "node:url"
import type { AnyGame } from "../games/Game.ts"

/** Editors write in several steps. */
const settledMs = 100

/** What a module that is read anew imports is read anew too, but for packages. It also runs as text, so it uses nothing around it. */
const anew = (found: ResolveFnOutput, { parentURL }: ResolveHookContext): ResolveFnOutput => {
  const again = /[?&]again=\d+/.exec(parentURL ?? "")?.[0].slice(1)
  return again === undefined || !found.url.startsWith("file:") || found.url.includes("/node_modules/")
    ? found
    : { ...found, url: `${found.url}?${again}` }
}

/** Node 26 warns of hooks in a thread of their own, and Node 20 has no others. */
const readAnew = (): void => {
  const resolve = (name: string, context: ResolveHookContext, next: (...args: [string, object]) => ResolveFnOutput) =>
    anew(next(name, context), context)
  if (parseInt(process.versions.node) >= 26) return Reflect.get(module, "registerHooks")({ resolve })
  const hooks = `export const resolve = async (name, context, next) => (${anew})(await next(name, context), context)`
  module.register(`data:text/javascript,${encodeURIComponent(hooks)}`)
}

/** What nodes, rooms and pages have been told of the game: as long as it runs, it stays so. */
const settled = ({ Input, match, name, ordering, seats, tickRate, version }: AnyGame): string =>
  JSON.stringify([name, version, ordering, seats, tickRate, match?.defaults ?? null, String(Input.ast)])

/** A game whose rules are those of `now`, whatever they are by then. */
const following = (first: AnyGame, now: () => AnyGame): AnyGame => {
  let rules = first
  let known = new WeakSet<object>()
  const checked = (state: object): object => {
    if (rules !== now()) {
      rules = now()
      known = new WeakSet()
    }
    if (!known.has(state) && !Schema.is(rules.State)(state)) {
      throw new Error("the game's file has changed, and the state of this room is none by its new rules")
    }
    return state
  }
  const remember = <A extends object>(state: A): A => {
    known.add(state)
    return state
  }
  const { bot, predict } = first
  return {
    ...first,
    initial: (seed, options) => remember(now().initial(seed, options)),
    join: (state, seat, profile) => remember(now().join(checked(state), seat, profile)),
    leave: (state, seat) => remember(now().leave(checked(state), seat)),
    away: (state, seat) => remember(now().away?.(checked(state), seat) ?? state),
    back: (state, seat) => remember(now().back?.(checked(state), seat) ?? state),
    step: (state, inputs) => remember(now().step(checked(state), inputs)),
    view: (state) => now().view(state),
    outcome: (state) => now().outcome(state),
    ...(predict && { predict: (view, seat, inputs) => (now().predict ?? predict)(view, seat, inputs) }),
    ...(bot && { bot: { ...bot, think: (...seen) => (now().bot ?? bot).think(...seen) } })
  }
}

/** `read`: the game of a module, by its address. `said`: what an error says to whoever writes it. `tell`: says it. */
export const follow = (
  file: string,
  first: AnyGame,
  read: (address: string) => Promise<AnyGame>,
  said: (error: unknown) => string,
  tell: (what: string) => void
): AnyGame => {
  let now = first
  let changes = 0
  const name = basename(file)
  const again = async (change: number): Promise<void> => {
    const next = await read(`${pathToFileURL(file).href}?again=${change}`)
    if (change !== changes) return
    if (settled(next) !== settled(first)) {
      return tell(
        `${name} has changed in its name, version, seats, tickRate, ordering or Input: start it again for that.`
      )
    }
    now = next
    tell(`${name} has changed: play goes on by its new rules.`)
  }
  readAnew()
  let timer: NodeJS.Timeout | undefined
  const changed = (): void => {
    clearTimeout(timer)
    timer = setTimeout(() => {
      const change = ++changes
      again(change).catch((error: unknown) => {
        tell(`${name} cannot be played as it is, and its rules before go on. ${said(error)}`)
      })
    }, settledMs)
  }
  const blind = (error: Error): void => tell(`changes of ${name} are not noticed here: ${error.message}`)
  try {
    watch(dirname(file), { persistent: false }, changed).on("error", blind)
  } catch (error) {
    blind(error as Error)
  }
  return following(first, () => now)
}
