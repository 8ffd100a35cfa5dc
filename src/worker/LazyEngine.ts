/** Loads the engine and the rules from a built site. */
import { Effect } from "effect"
import { foundersWorker } from "../browser/client/tab/Messages.ts"
import type { AnyGame } from "../games/Game.ts"
import type { EngineLoader, ReplicaLayer } from "../layers/tab/TabNode.ts"

/** Imports `tickEngine.ts`, with this text appended to its URL. */
export type ImportEngine = (query: string) => Promise<{ readonly layerFor: (game: AnyGame) => Promise<ReplicaLayer> }>

/** Imports the game's module in the same way. */
export type ImportGame = (query: string) => Promise<AnyGame>

/** Browsers remember that an import has failed, so each new attempt has another URL. */
export const loaderOf = (importEngine: ImportEngine, importGame: ImportGame): EngineLoader => {
  let failures = 0
  const load = Effect.tryPromise({
    try: async () => {
      const query = failures === 0 ? "" : `?retry=${failures}`
      const [{ layerFor }, game] = await Promise.all([importEngine(query), importGame(query)])
      return layerFor(game)
    },
    catch: (error) => {
      failures++
      return { detail: String(error) }
    }
  })
  if (Reflect.get(globalThis, "name") === foundersWorker) Effect.runFork(Effect.ignore(load))
  return load
}
