/**
 * Synchronous versions of service functions, for frequent calls from socket callbacks, where waking a fiber costs more
 * than the work. A shortcut belongs to one function, so a layer that wraps the function is never bypassed.
 */
import type { Effect } from "effect"

type Effectful<A extends Array<unknown>> = (...args: A) => Effect.Effect<void>

/** Does the function's work and returns true, or does nothing and returns false. */
export type Shortcut<A extends Array<unknown>> = (...args: A) => boolean

const shortcuts = new WeakMap<object, Shortcut<never>>()

const none = (): boolean => false

/** Registers a shortcut, and returns the function. */
export const withShortcut = <A extends Array<unknown>>(
  effectful: Effectful<A>,
  shortcut: Shortcut<NoInfer<A>>
): Effectful<A> => {
  shortcuts.set(effectful, shortcut)
  return effectful
}

export const shortcutOf = <A extends Array<unknown>>(effectful: Effectful<A>): Shortcut<A> =>
  shortcuts.get(effectful) as Shortcut<A> | undefined ?? none
