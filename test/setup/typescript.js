/**
 * Lets Node import TypeScript and JSX, so that the tests need no module runner. Vite's runner makes each imported name
 * a getter, which slows simulated nodes by a quarter. Node's own type stripping refuses parameter properties.
 */
import { readFileSync } from "node:fs"
import { createRequire, registerHooks } from "node:module"
import { fileURLToPath, pathToFileURL } from "node:url"
import { transformSync } from "rolldown/utils"

/** @type {import("node:module").RegisterHooksOptions} */
const hooks = {
  resolve(specifier, context, next) {
    try {
      return next(specifier, context)
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error)
      // The entry points of boardgame.io are directories.
      if (code === "ERR_UNSUPPORTED_DIR_IMPORT" && specifier.startsWith("boardgame.io/")) {
        return next(pathToFileURL(createRequire(import.meta.url).resolve(specifier)).href, context)
      }
      // The examples in the docs import each other by their compiled names.
      if (code === "ERR_MODULE_NOT_FOUND" && context.parentURL?.includes("/docs/") && specifier.endsWith(".js")) {
        return next(specifier.replace(/js$/, "ts"), context)
      }
      throw error
    }
  },
  load(url, context, next) {
    if (!/^file:[^?]*\.tsx?(?:\?|$)/.test(url)) return next(url, context)
    const path = fileURLToPath(url)
    const { code, errors, map } = transformSync(path, readFileSync(path, "utf8"), {
      sourcemap: true,
      tsconfig: false,
      typescript: { onlyRemoveTypeImports: true }
    })
    if (errors.length > 0) throw errors[0]
    const inlineMap = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString("base64")}`
    return { format: "module", shortCircuit: true, source: `${code}\n//# sourceMappingURL=${inlineMap}` }
  }
}

// Vitest evaluates a setup file again for each test file.
const registered = Symbol.for("hostless/test/typescript")
if (!(registered in globalThis)) Reflect.set(globalThis, registered, registerHooks(hooks))
