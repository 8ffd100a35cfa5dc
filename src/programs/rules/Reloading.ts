/**
 * Hot reloading: when the game's file changes, it is imported again and play continues from the same state under the
 * new rules. If the state no longer fits them, the room ends and a new one opens.
 */
import { Predicate, Record, Schema } from "effect"
import { watch } from "node:fs"
import { basename } from "node:path"
import { isDeepStrictEqual } from "node:util"
import { shapeHash } from "../../core/data/Shape.ts"
import { fatal, sourceOf, withSource } from "../../core/host/faults/Revision.ts"
import { stateOf } from "../../core/room/Commands.ts"
import { hasSecrets } from "../../core/room/Secrets.ts"
import { asStandIn, idlesNow, mayIdle } from "../../core/room/Stepless.ts"
import type { AnyGame } from "../../games/Game.ts"
import { type Rule, transitions, wrapRules } from "../../games/Mutations.ts"
import { stateGuard } from "../../protocol/Validation.ts"

/** Editors save a file in several steps, so wait for it to settle. */
const settledMs = 100

/** Members that may come, go or change in any way while a node runs. */
const free = new Set(["State", "away", "back", "ahead", "prepare", "migrations"])

/** A member with its functions reduced to their presence, since `following` calls their latest versions. */
const outlineOf = (member: unknown, depthLeft = 2): unknown =>
  Schema.isSchema(member)
    // The text of a schema with an identifier is only that name.
    ? [String(member.ast), shapeHash([member])]
    : typeof member === "function"
    ? "function"
    : Predicate.isRecord(member) && depthLeft > 0
    ? Record.map(member, (part) => outlineOf(part, depthLeft - 1))
    : member

/** The changed members that nodes, rooms and pages depend on, so that only a restart can apply them. */
export const needingRestart = (
  before: AnyGame,
  after: AnyGame,
  alsoFixed: ReadonlyArray<string> = []
): ReadonlyArray<string> => {
  const isFree = (name: string): boolean =>
    (free.has(name) && !alsoFixed.includes(name)) || (name === "View" && !hasSecrets(before))
  return Object.keys({ ...before, ...after }).sort().filter((name) =>
    !isFree(name) && !isDeepStrictEqual(outlineOf(Reflect.get(before, name)), outlineOf(Reflect.get(after, name)))
  )
}

/** A game that always delegates to the rules that `now` returns. They throw a `misfit` for a state that no longer fits. */
export const following = (first: AnyGame, now: () => AnyGame, misfit: (message: string) => Error): AnyGame => {
  let rules = first
  let hasReloaded = false
  let known = new WeakSet<object>()
  const checked = (state: unknown): unknown => {
    if (rules !== now()) {
      rules = now()
      hasReloaded = true
      known = new WeakSet()
    }
    if (hasReloaded && !(Predicate.isObject(state) && known.has(state)) && !stateGuard(rules.State)(state)) {
      throw misfit("the game's file has changed, and the room's state does not match the new State schema")
    }
    return state
  }
  const remember = <A>(state: A): A => {
    const plain = stateOf(state)
    if (Predicate.isObject(plain)) known.add(plain)
    return state
  }
  const delegate = (name: string): Rule => (state, ...rest) => {
    const rule: Rule | undefined = Reflect.get(now(), name)
    if (!transitions.includes(name)) return rule!.call(now(), state, ...rest)
    return remember(rule === undefined ? state : rule.call(now(), checked(state), ...rest))
  }
  const { bot, match, predict } = first
  const game: AnyGame = {
    // `away` and `back` are listed because a reload may add them.
    ...wrapRules({ ...first, away: (state) => state, back: (state) => state }, delegate),
    ...(mayIdle(first) && { step: asStandIn(delegate("step"), () => idlesNow(now())) }),
    initial: (...given) => remember(now().initial(...given)),
    ...(predict && { predict: (view, seat, inputs) => now().predict!(view, seat, inputs) }),
    ...(bot && { bot: { ...bot, think: (...seen) => now().bot!.think(...seen) } }),
    ...(match && {
      match: {
        ...match,
        players: (options) => now().match!.players(options),
        absence: (options) => now().match!.absence(options)
      }
    })
  }
  return withSource(game, () => ({ digest: sourceOf(now())?.digest ?? "", State: now().State }))
}

/** Files that a game can import. Logs, data directories and editors' hidden files change in its directory too. */
const importable = /^[^.].*\.(?:[cm]?[jt]sx?|json|wasm)$|^\.env(?:\.[\w-]+)?(?:\.local)?$(?<!\.sw.)/

/** A game, and the directories of its sources. */
export interface Loaded {
  readonly game: AnyGame
  readonly directories: ReadonlyArray<string>
}

/** Watches the game's sources. `read` loads it for the Nth time, `describe` formats an error, and `report` prints a message. */
export const follow = (
  file: string,
  { directories, game: first }: Loaded,
  read: (again: number) => Promise<Loaded>,
  describe: (error: unknown) => string,
  report: (what: string) => void
): AnyGame => {
  let now = first
  let changes = 0
  const name = basename(file)
  const again = async (change: number): Promise<void> => {
    const { directories: used, game: next } = await read(change)
    used.forEach(look)
    if (change !== changes) return
    const fixed = needingRestart(first, next)
    if (fixed.length > 0) return report(`${name} has changed ${fixed.join(", ")}. Restart to apply that.`)
    now = next
    report(`Reloaded ${name}. Play continues with the new rules.`)
  }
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
  const watched = new Set<string>()
  const look = (directory: string): void => {
    if (watched.has(directory)) return
    watched.add(directory)
    try {
      watch(directory, { persistent: false }, changed).on("error", unwatchable)
    } catch (error) {
      unwatchable(error as Error)
    }
  }
  directories.forEach(look)
  return following(first, () => now, fatal)
}
