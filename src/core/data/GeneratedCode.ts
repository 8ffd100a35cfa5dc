/** Turns source text into a function, for hot code that would otherwise look up a schema's fields by name. */

/** A page's content security policy may forbid generated code, and the browser reports even a failed attempt. */
const mayGenerate = (): boolean => Reflect.get(globalThis, "process")?.release?.name === "node"

/**
 * Runs the text from `source` as a function's body in which the `constants` are visible. Returns null where that is
 * forbidden, and the caller then interprets the schema.
 */
export const generated = <A>(source: () => string, constants: Readonly<Record<string, unknown>>): A | null => {
  if (!mayGenerate()) return null
  const body = `"use strict"\n${source()}`
  try {
    return new Function(...Object.keys(constants), body)(...Object.values(constants))
  } catch (thrown) {
    // Node can forbid it too.
    if (thrown instanceof EvalError) return null
    throw thrown
  }
}
