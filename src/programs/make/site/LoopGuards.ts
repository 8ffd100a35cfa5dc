/** Makes every loop of a module call the Worker's `LoopTimer`. In a page, which has none, the call does nothing. */
import type MagicString from "magic-string"
import { loopHook } from "../../../core/tab/LoopTimer.ts"

/** It names no variable of the module, so it also works in a function that is turned into text and run elsewhere. */
const guard = `globalThis.${loopHook}?.();`

const loops = new Set(["DoWhileStatement", "ForInStatement", "ForOfStatement", "ForStatement", "WhileStatement"])

/** Line numbers stay as they are. */
export const withLoopGuards = async (code: string): Promise<MagicString> => {
  const [{ parse }, { walk }, { default: Text }] = await Promise.all([
    import("acorn"),
    import("estree-walker"),
    import("magic-string")
  ])
  const text = new Text(code)
  walk(parse(code, { ecmaVersion: "latest", sourceType: "module" }) as Parameters<typeof walk>[0], {
    enter: (node) => {
      if (!loops.has(node.type)) return
      const { end, start } = Reflect.get(node, "body") as Record<"start" | "end", number>
      text.appendRight(start, `{${guard}`).appendLeft(end, "}")
    }
  })
  return text
}
