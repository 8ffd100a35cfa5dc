/**
 * Synchronous versions of service functions, for frequent calls from socket callbacks, where waking a fiber costs more
 * than the work. A shortcut belongs to one function, so a layer that wraps the function is never bypassed.
 */
import type { Effect } from "effect"

type Effectful<Args extends Array<unknown>> = (...args: Args) => Effect.Effect<unknown>

/** Does the function's work and returns true, or does nothing and returns false. */
export type Shortcut<Args extends Array<unknown>> = (...args: Args) => boolean

const none = (): boolean => false

/** Attaches a shortcut to the function, and returns the function. */
export const withShortcut = <F extends Effectful<Array<never>>>(effectful: F, shortcut: Shortcut<Parameters<F>>): F =>
  Object.assign(effectful, { shortcut })

export const shortcutOf = <Args extends Array<unknown>>(
  effectful: Effectful<Args> & { readonly shortcut?: Shortcut<NoInfer<Args>> }
): Shortcut<Args> => effectful.shortcut ?? none
