/** Loads the engine from a built site. */
import { Effect } from "effect"
import { foundersWorker } from "../browser/client/tab/Messages.ts"
import type { EngineLoader, ReplicaLayer } from "../layers/tab/TabNode.ts"

/** Imports `tickEngine.ts`, with this text appended to its URL. */
export type ImportEngine = (query: string) => Promise<{ readonly layer: ReplicaLayer }>

/** Browsers remember that an import has failed, so each new attempt has another URL. */
export const loaderOf = (importEngine: ImportEngine): EngineLoader => {
  let failures = 0
  const load = Effect.tryPromise({
    try: async () => (await importEngine(failures === 0 ? "" : `?retry=${failures}`)).layer,
    catch: (error) => {
      failures++
      return { detail: String(error) }
    }
  })
  if (Reflect.get(globalThis, "name") === foundersWorker) Effect.runFork(Effect.ignore(load))
  return load
}
