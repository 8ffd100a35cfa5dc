/** Changes to the program's copy of Effect, which save memory and change no behaviour. No line moves, so source maps still fit. */
import { walk } from "estree-walker"
import MagicString from "magic-string"
import { parseAst } from "rolldown/parseAst"

/**
 * `Schema` imports fast-check for one call, in a function that is given the same library as `fc`. That would put all of it into
 * every node.
 * @param {string} code
 */
const withoutFastCheck = (code) =>
  code.replace(/^import \* as fastCheck_ .*/m, "").replace("fc => fastCheck_.", "fc => fc.")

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
const patches = { "Schema.js": withoutFastCheck, "internal/core.js": withYoungClosures }

/** @type {import("rolldown").Plugin} */
export const effectPatches = {
  name: "effect-patches",
  transform: {
    filter: { id: /node_modules\/effect\/dist\/esm\// },
    handler: (code, id) => {
      const patch = patches[id.replaceAll("\\", "/").replace(/.*\/dist\/esm\//, "")]
      return patch === undefined ? null : { code: patch(code), map: null }
    }
  }
}
