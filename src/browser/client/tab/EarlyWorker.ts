/** A Worker that loads its scripts before it is needed. */

/** `needsEngine` asks for the engine to be loaded at once too. */
export type StartWorker = (needsEngine?: boolean) => Worker

export interface EarlyWorker {
  /** Returns the early Worker the first time, and then new ones. Throws if it has failed to load. */
  readonly take: StartWorker
  /** Ends the early Worker unless it has been taken. */
  readonly discard: () => void
}

export const startEarly = (start: StartWorker): EarlyWorker => {
  const early = [start()]
  let failure: string | null = null
  early[0]!.addEventListener("error", ({ message }) => failure = message || "The node's Worker could not be loaded.")
  return {
    take: (needsEngine) => {
      if (failure !== null) throw new Error(failure)
      return early.pop() ?? start(needsEngine)
    },
    discard: () => early.pop()?.terminate()
  }
}
