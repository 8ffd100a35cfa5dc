import { readFileSync } from "node:fs"
import { basename } from "node:path"
import { decodeText, encodingOf } from "../../../core/data/text/TextFile.ts"

/** A page's text, to be saved again as UTF-8. It keeps a byte order mark, which overrides the charset that it declares. */
export const readPage = (path: string): string => {
  const bytes = readFileSync(path)
  const isMarked = encodingOf(bytes) !== "utf-8" || bytes.toString("utf8", 0, 3) === "\ufeff"
  return `${isMarked ? "\ufeff" : ""}${decodeText(bytes, basename(path))}`
}
