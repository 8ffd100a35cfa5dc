/** Finds the developer's own lines in a node's stack. */
import { readFileSync } from "node:fs"
import { isAbsolute } from "node:path"
import { fileURLToPath } from "node:url"
import type { ErrorPayload } from "vite"
import type { Problem } from "../protocol/DevChannel.ts"

type Place = Required<NonNullable<ErrorPayload["err"]["loc"]>>

/** A linked copy of hostless is not in node_modules. */
const library = fileURLToPath(new URL("..", import.meta.url))
const [linesAround, widthMax] = [2, 200]

const placeOf = (frame: string): Place | null => {
  const [, name = "", line, column] = /^at .*? \((.+):(\d+):(\d+)\)$/.exec(frame)
    ?? /^at (?:async )?(.+):(\d+):(\d+)$/.exec(frame) ?? []
  const file = name.startsWith("file:///") ? fileURLToPath(name) : name
  const isOwn = isAbsolute(file) && !/[\\/]node_modules[\\/]/.test(file) && !file.startsWith(library)
  return isOwn ? { file, line: Number(line), column: Number(column) } : null
}

const excerptOf = ({ column, file, line }: Place): string => {
  try {
    const width = String(line + linesAround).length
    return readFileSync(file, "utf8").split(/\r?\n/).flatMap((text, index) => {
      if (Math.abs(index + 1 - line) > linesAround) return []
      const row = `${String(index + 1).padStart(width)} | ${text.slice(0, widthMax)}`
      const indent = text.slice(0, Math.min(column - 1, widthMax)).replace(/\S/g, " ")
      return index + 1 === line ? [row, `${" ".repeat(width)} | ${indent}^`] : row
    }).join("\n")
  } catch (error) {
    return `Cannot read the source: ${(error as Error).message}`
  }
}

/** The problem's place, the lines around it and the developer's part of the stack, as Vite's overlay takes them. */
export const located = ({ definition, frames }: Problem): Pick<ErrorPayload["err"], "frame" | "loc" | "stack"> => {
  const own = frames.filter((frame) => placeOf(frame) !== null)
  const loc = placeOf(own[0] ?? definition ?? "")
  return { stack: own.map((frame) => `    ${frame}`).join("\n"), ...loc && { loc, frame: excerptOf(loc) } }
}
