/** Changes to the program's copies of Effect and `ws`, which save memory. No line moves, so source maps still fit. */
import { walk } from "estree-walker"
import MagicString from "magic-string"
import { parseAst } from "rolldown/parseAst"

/**
 * Fails the build if a new release of the library no longer has the text.
 * @param {string} code @param {string | RegExp} text @param {string} replacement
 */
const replace = (code, text, replacement) => {
  const patched = code.replaceAll(text, replacement)
  if (patched === code) throw new Error(`The library no longer contains ${text}. Update its patch.`)
  return patched
}

/**
 * `Schema` imports fast-check for one call, in a function that is given the same library as `fc`. That would put all of it into
 * every node.
 * @param {string} code
 */
const withoutFastCheck = (code) =>
  replace(replace(code, /^import \* as fastCheck_ .*/gm, ""), "fc => fastCheck_.", "fc => fc.")

/**
 * Each schema is a class that extends a class of its own, and a node has thousands. With this patch they all extend the same one.
 * @param {string} code
 */
const withSharedSchemaBase = (code) => {
  const base = "const SchemaBase = class SchemaClass {$1$2this.ast$3"
  const make = "export function make(ast) { return class SchemaClass extends SchemaBase { static ast = ast; }; }"
  // The base class needs `variance`, which follows it.
  const parts = new RegExp(
    String
      .raw`^export function make\(ast\) \{\n  return class SchemaClass \{(\n.*\n).*static ast = ast;([^]*?String\()ast([^]*?\n  \};)\n\}\n`
      + String.raw`(const variance = [^]*?\n\};)`,
    "gm"
  )
  return replace(
    replace(code, parts, `$4\n${base}\n\n${make}`),
    "extends make(ast) {",
    "extends SchemaBase { static ast = ast;"
  )
}

/**
 * A tag records where it was defined, for the message about a missing service, which also names its key. That stack trace would
 * keep the code of the bundle's top level alive.
 * @param {string} code
 */
const withoutTagTraces = (code) => replace(code, "setStackTraceLimit(2)", "setStackTraceLimit(0)")

/**
 * Effect prints a stack trace to find out whether the engine hides one of its functions there. V8 does not, and would index
 * every line of the bundle to print it.
 * @param {string} code
 */
const withoutTraceProbe = (code) => replace(code, /^(const isNotOptimizedAway = ).*/gm, "$1true;")

/** Only a client of `wss:` needs TLS. @param {string} code */
const withLazyTls = (code) =>
  replace(
    replace(code, /^const (?:https|tls) = require.*/gm, ""),
    /\b(https|tls)\.(request|connect)\b/g,
    "process.getBuiltinModule('node:$1').$2"
  )

/** Only a prompt needs `readline`. @param {string} code */
const withLazyReadline = (code) =>
  replace(
    replace(code, /^import \* as readline .*/gm, ""),
    /\breadline\./g,
    "process.getBuiltinModule('node:readline')."
  )

/**
 * V8 takes a function that is assigned directly to a property for a method, and creates it in the old generation. Effect does that
 * whenever a fiber waits, so each wait would keep 2 KB of garbage until the next full collection. A call hides the assignment.
 * @param {string} code
 */
const withYoungClosures = (code) => {
  const patched = new MagicString(code)
  walk(/** @type {import("estree").Node} */ (parseAst(code)), {
    enter: (node) => {
      if (node.type !== "AssignmentExpression" || node.left.type !== "MemberExpression") return
      if (!node.right.type.endsWith("FunctionExpression")) return
      const { end, start } = /** @type {{ start: number, end: number }} */ (/** @type {unknown} */ (node.right))
      patched.appendRight(start, "Object(").appendLeft(end, ")")
    }
  })
  return patched.toString()
}

/** @type {Readonly<Record<string, (code: string) => string>>} */
const patches = {
  "@effect/platform-node-shared/dist/esm/internal/terminal.js": withLazyReadline,
  "effect/dist/esm/Schema.js": (code) => withSharedSchemaBase(withoutFastCheck(code)),
  "effect/dist/esm/Utils.js": withoutTraceProbe,
  "effect/dist/esm/internal/context.js": withoutTagTraces,
  "effect/dist/esm/internal/core.js": withYoungClosures,
  "ws/lib/websocket.js": withLazyTls
}

/** @type {import("rolldown").Plugin} */
export const libraryPatches = {
  name: "library-patches",
  transform: {
    filter: { id: /node_modules\/(?:@?effect|ws)\// },
    handler: (code, id) => {
      const patch = patches[id.replaceAll("\\", "/").replace(/.*\/node_modules\//, "")]
      return patch === undefined ? null : { code: patch(code), map: null }
    }
  }
}
