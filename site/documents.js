/** The site's documents and their paths. They are discovered rather than listed, so a new one cannot be forgotten. */
import { readdirSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { filesBelow } from "../scripts/filesBelow.js"

export const root = fileURLToPath(new URL("..", import.meta.url))
/** VitePress's input directory. It is inside site/ because pages import Vue. */
export const staged = join(root, "site/.cache/pages")
export const built = join(root, "site/dist")

/** Paths from the repository's root. */
export const documents = [...readdirSync(root), ...filesBelow(root, "docs"), "bench/README.md"]
  .filter((path) => path.endsWith(".md"))

/** A document's path in the site: docs/wire.md is guide/wire.md. @param {string} document */
export const pageOf = (document) => {
  if (document === "README.md") return "guide/overview.md"
  if (document === "bench/README.md") return "project/benches.md"
  if (!document.startsWith("docs/")) return `project/${document.toLowerCase()}`
  return document.replace("docs/", document.startsWith("docs/tutorial/") ? "" : "guide/").replace(
    "README.md",
    "index.md"
  )
}
