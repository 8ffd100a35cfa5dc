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
import { hasSecrets } from "../../core/room/Secrets.ts"
import { marksOf, type Run } from "../../games/form/Marks.ts"
import type { AnyGame } from "../../games/Game.ts"
import { adapted } from "../../games/StandardSchemas.ts"
import { stateGuard } from "../../protocol/Validation.ts"

/** Editors save a file in several steps, so wait for it to settle. */
const settledMs = 100

/** Members that may come, go or change in any way while a node runs. */
const free = new Set(
  [
    "State",
    "away",
    "back",
    "ahead",
    "prepare",
    "migrations",
    "join",
    "leave",
    "scores",
    "roundWinner",
    "formerRules",
    "onTurnEnd"
  ]
)

/** A member with its functions reduced to their presence, since `following` calls their latest versions. */
const outlineOf = (given: unknown, depthLeft = 2): unknown => {
  const member = adapted(given)
  // The text of a schema with an identifier is only that name.
  if (Schema.isSchema(member)) return [String(member.ast), shapeHash([member])]
  if (typeof member === "function") {
    const { isForEveryone, isOutOfTurn, takes } = marksOf(member as Run)
    return ["function", isForEveryone, isOutOfTurn, outlineOf(takes?.Arg)]
  }
  return Predicate.isRecord(member) && depthLeft > 0
    ? Record.map(member, (part) => outlineOf(part, depthLeft - 1))
    : member
}

/** The outline of a definition's member, as far as nodes, rooms and pages depend on it. */
const fixedIn = (game: AnyGame, name: string): unknown => {
  const { lobby } = game.definition
  if (name === "timers") return game.has.timers
  if (name === "turns") return game.has.turns
  if (name === "lobby") {
    return lobby?.timers && game.has.timers
      ? [outlineOf(lobby.moves), true]
      : outlineOf(lobby?.moves)
  }
  // It may come or go, unless that changes whether a match pauses.
  if (name === "step") return game.match?.pauseWhenAway
  // Without `view`, clients see the state.
  return outlineOf(name === "View" || name === "view" ? game.View : Reflect.get(game.definition, name))
}

/** The changed members that only a restart can apply. */
export const needingRestart = (
  before: AnyGame,
  after: AnyGame,
  alsoFixed: ReadonlyArray<string> = []
): ReadonlyArray<string> => {
  const isFree = (name: string): boolean =>
    (free.has(name) && !alsoFixed.includes(name)) || name === "view" || (name === "View" && !hasSecrets(before))
  return Object.keys({ ...before.definition, ...after.definition, View: true }).sort()
    .filter((name) => !isFree(name) && !isDeepStrictEqual(fixedIn(before, name), fixedIn(after, name)))
}

/** A game that always delegates to the rules that `now` returns. They throw a `misfit` for a state that no longer fits. */
export const following = (first: AnyGame, now: () => AnyGame, misfit: (message: string) => Error): AnyGame => {
  let rules = first
  let hasReloaded = false
  let known = new WeakSet<object>()
  const checked = (state: object): object => {
    if (rules !== now()) {
      rules = now()
      hasReloaded = true
      known = new WeakSet()
    }
    if (hasReloaded && !known.has(state) && !stateGuard(rules.State)(state)) {
      throw misfit("the game's file has changed, and the room's state does not match the new State schema")
    }
    return state
  }
  const remember = (state: unknown): unknown => {
    known.add(state as object)
    return state
  }
  const { bot, match, predict, privateView, remembers, summary } = first
  const game: AnyGame = {
    ...first,
    // A reload may add these rules.
    has: { ...first.has, away: true, back: true },
    hasGainedStep: () => now().has.step,
    initial: (...given) => remember(now().initial(...given)),
    run: (state, ...rest) => {
      const result = now().run(checked(state), ...rest)
      remember(result.state)
      return result
    },
    view: (state) => now().view(state),
    outcome: (state) => now().outcome(state),
    contextView: (room) => now().contextView(room),
    ...(privateView && { privateView: (state, seat) => now().privateView!(state, seat) }),
    ...(summary && { summary: (state, seat) => now().summary!(state, seat) }),
    ...(predict && { predict: (view, seat, inputs) => now().predict!(view, seat, inputs) }),
    ...(bot && { bot: (ctx) => now().bot!(ctx) }),
    ...(remembers &&
      { remembers: new Proxy({ ...remembers }, { get: (_, name) => Reflect.get(now().remembers!, name) }) }),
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
