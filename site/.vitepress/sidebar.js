/** The sidebars. A page goes into the first group that matches it, and the last group matches everything. */
import { readFileSync } from "node:fs"
import { join, posix } from "node:path"
import { filesBelow } from "../../scripts/filesBelow.js"
import { pageOf, root, staged } from "../documents.js"

/** The groups of docs/README.md: each list item starts with a group's name, and links to its pages. */
const contents = Object.fromEntries(
  [...readFileSync(join(root, "docs/README.md"), "utf8").matchAll(/^- \*\*(.+?):\*\*([^]*?)(?=^\S|$(?!\n))/gm)].map((
    [, title, links]
  ) => [title, [...links.matchAll(/\]\((.+?)\)/g)].map(([, path]) => pageOf(posix.join("docs", path)))])
)

/** Each group lists path prefixes, in reading order. */
const sidebars = {
  "/tutorial/": { "Course": ["tutorial/index.md", "tutorial/"] },
  "/api/": { "API": ["api/index.md"], "Advanced": ["api/"] },
  "/": {
    "Overview": ["guide/overview.md", "guide/index.md"],
    ...contents,
    "Architecture": ["guide/architecture/modules.md", "guide/architecture/tick.md", "guide/architecture/"],
    "More": [""]
  }
}

/** @param {string} page */
const itemOf = (page) => ({
  text: /^# (.+)/m.exec(readFileSync(join(staged, page), "utf8"))?.[1].replaceAll("`", "") ?? page,
  link: `/${page.replace(/(?:(?<=\/)index)?\.md$/, "")}`
})

export const sidebar = () => {
  const left = new Set(
    filesBelow(staged, ".").filter((path) => path.endsWith(".md") && !["index.md", "play-now.md"].includes(path))
  )
  const take = (/** @type {string} */ start) => [...left].filter((page) => page.startsWith(start) && left.delete(page))
  return Object.fromEntries(
    Object.entries(sidebars).map(([path, groups]) => [
      path,
      Object.entries(groups).map(([text, starts]) => ({ text, items: starts.flatMap(take).map(itemOf) }))
        .filter(({ items }) => items.length > 0)
    ])
  )
}
