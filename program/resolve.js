/** Where the program for a game of the user's own finds modules: a hook of Node's. */

/** Their URLs, without a slash at the end. */
let [program, library] = ["", ""]

/** @param {{ readonly program: string, readonly library: string }} places */
export const initialize = (places) => {
  program = places.program
  library = places.library
}

/** @type {import("node:module").ResolveHook} */
export const resolve = (specifier, context, next) => {
  if (!context.parentURL?.startsWith(`${program}/`)) return next(specifier, context)
  return specifier.startsWith("hostless/")
    ? next(specifier.replace("hostless", library), context)
    // As the library finds it: a package manager may hide from a project what only its packages need.
    : /^(?:effect|@effect\/)/.test(specifier)
    ? next(specifier, { ...context, parentURL: `${library}/dist/index.js` })
    : next(specifier, context)
}
