/** Runs a game's asynchronous `prepare` once per process or page. */
import { trySetup } from "./form/FirstState.ts"
import type { AnyGame } from "./Game.ts"

/** Keyed by the function, because copies of a game share it. */
const started = new WeakMap<object, Promise<void>>()
const finished = new WeakSet<object>()

/** Whether the game's rules can be called. */
export const isPrepared = ({ prepare }: AnyGame): boolean => prepare === undefined || finished.has(prepare)

/**
 * Waits until the game's rules can be called, and then tries its `setup` as `game` does for other games.
 * Nodes and commands do this themselves. Call it in tests, and in a scene whose `predict` needs the preparation. If it
 * fails, the next call tries again.
 * @example
 * ```ts
 * import { prepare } from "hostless/games"
 * import { testRoom } from "hostless/testkit"
 * import game from "./game.js"
 *
 * await prepare(game)
 * const room = testRoom(game)
 * ```
 */
export const prepare = (game: AnyGame): Promise<void> => {
  const load = game.prepare
  if (load === undefined) return Promise.resolve()
  const run = async (): Promise<void> => {
    try {
      await load.call(game)
    } catch (cause) {
      throw new Error(`Cannot start the game "${game.name}": its prepare failed with ${cause}`, { cause })
    }
    // Rules that only read old logs have no `setup`.
    if (game.written["setup"] !== undefined) trySetup(game)
    finished.add(load)
  }
  const running = started.get(load) ?? run()
  started.set(load, running)
  running.catch(() => started.delete(load))
  return running
}
