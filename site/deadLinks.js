/** The link check. It reads the built HTML, so it covers navigation, images and anchors too. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { filesBelow } from "../scripts/filesBelow.js"

const origin = "https://site.invalid"

/** @param {string} html @param {string} names attribute names as a pattern, such as href|src */
const attributes = (html, names) =>
  [...html.matchAll(new RegExp(`<[a-z][^<>]*?\\s(?:${names})="([^"]*)"`, "g"))].map(([, value]) => value)

/**
 * Returns one line for each link to a missing file or anchor. Links to other sites are not followed.
 * @param {string} directory
 * @param {string} base the path under which the directory is served
 */
export const deadLinks = (directory, base = "/") => {
  const files = new Set(filesBelow(directory, "."))
  const pages = new Map(
    [...files].filter((file) => file.endsWith(".html")).map((file) => {
      const html = readFileSync(join(directory, file), "utf8")
      return [file, { anchors: new Set(attributes(html, "id")), links: new Set(attributes(html, "href|src")) }]
    })
  )
  /** @param {URL} url */
  const isDead = (url) => {
    if (url.origin !== origin) return false
    const file = decodeURIComponent(url.pathname).replace(/\/$/, "/index.html").slice(base.length)
    if (!url.pathname.startsWith(base) || !files.has(file)) return true
    // The lab's URL fragment is a scenario, not an anchor.
    if (url.hash === "" || file === "lab/index.html") return false
    return !pages.get(file)?.anchors.has(decodeURIComponent(url.hash.slice(1)))
  }
  return [...pages].flatMap(([page, { links }]) =>
    [...links].filter((link) => isDead(new URL(link, origin + base + page))).map((link) => `${page} → ${link}`)
  )
}
