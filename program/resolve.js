/** A Node resolve hook that finds Effect and the library for the program that runs a user's game. */

/** The URLs of the two directories, without a trailing slash. */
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
    // Resolve from the library: a package manager may hide transitive dependencies from the project.
    : /^(?:effect|@effect\/)/.test(specifier)
    ? next(specifier, { ...context, parentURL: `${library}/dist/index.js` })
    : next(specifier, context)
}
