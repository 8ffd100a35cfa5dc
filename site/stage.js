/** Prepares VitePress's input. Links in documents are relative to the repository, so they are rewritten here. */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { dirname, join, posix } from "node:path"
import { withExcerpts } from "../scripts/excerpts.js"
import { apiPages } from "./api/pages.js"
import { documents, pageOf, root, staged } from "./documents.js"
import { buildGames, playNowPage } from "./playNow.js"
import { sourcePage } from "./sourcePage.js"

/** @param {string} path @param {string} text */
const write = (path, text) => {
  mkdirSync(dirname(join(staged, path)), { recursive: true })
  writeFileSync(join(staged, path), text)
}

/** @param {string} from @param {string} to */
const publish = (from, to) => cpSync(join(root, from), join(staged, "public", to), { recursive: true })

/** Copies a link's target into the site and returns its URL, or null for a folder. @param {string} path */
const bring = (path) => {
  const document = [path, posix.join(path, "README.md")].find((each) => documents.includes(each))
  if (document !== undefined) return `/${pageOf(document)}`
  // The link check reports it with the other dead links.
  if (!existsSync(join(root, path))) return `/${path}`
  if (statSync(join(root, path)).isDirectory()) return null
  if (path.startsWith("docs/images/")) return path.slice("docs".length)
  // Web servers hide names that begin with a dot.
  const address = `/source/${path}.html`.replaceAll("/.", "/")
  write(`public${address}`, sourcePage(path, readFileSync(join(root, path), "utf8")))
  return address
}

/** Code is matched first, so that link syntax inside code is left alone. */
const codeOrLink = /^ *```[^]*?^ *```|`[^`\n]+`|\[([^[\]]*)\]\((?!\w+:)([^)#\s]+)([^)]*)\)/gm

/** @param {string} document */
const markdownOf = (document) => {
  const file = join(root, document)
  return withExcerpts(readFileSync(file, "utf8")).replace(codeOrLink, (code, text, link, anchor) => {
    if (link === undefined) return code
    const address = bring(posix.join(posix.dirname(document), link))
    if (address === null) return text
    // Markdown that is shown as source has no headings to link to.
    return `[${text}](${address}${address.endsWith(".md.html") ? "" : anchor})`
  })
}

/** @param {import("./playNow.js").Servers} servers */
export const stage = (servers) => {
  rmSync(staged, { recursive: true, force: true })
  write("index.md", readFileSync(join(root, "site/home.md"), "utf8"))
  for (const document of documents) write(pageOf(document), markdownOf(document))
  for (const { name, markdown } of apiPages()) write(`api/${name}.md`, markdown)
  write("play-now.md", playNowPage(servers))
  buildGames(join(staged, "public/play"), servers)
  publish("docs/images", "images")
  publish("dist/lab", "lab")
  publish("src/showcase/page/public/icon.svg", "icon.svg")
  // Using the prebuilt bundle saves build time.
  publish("site/node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js", "mermaid.js")
}
