/** Marks a site's pages as part of it, and lets them load in parallel the modules that they will need. */
import * as Fs from "node:fs"
import { join, posix, sep } from "node:path"
import { withHeadTags } from "../../layers/assets/AppFiles.ts"
import type { NodeFolder } from "./NodeFolder.ts"

/** These modules and all that they import statically. The Worker's entry also needs its dynamic import, the rules. */
const closureOf = async (site: string, entries: ReadonlyArray<string>): Promise<ReadonlySet<string>> => {
  const { init, parse } = await import("es-module-lexer")
  await init
  const paths = new Set(entries)
  for (const path of paths) {
    for (const { d, n: name } of parse(Fs.readFileSync(join(site, path), "utf8"))[0]) {
      if (name?.startsWith(".") && (d === -1 || path.endsWith("/node.js"))) paths.add(posix.join(path, "..", name))
    }
  }
  return paths
}

/** At the start of the head, tags would push the charset out of the part in which browsers look for it. */
export const withHeadEnd = (html: string, tags: string): string =>
  html.replace(/<\/head>|<body[\s>]|$/i, (end) => tags + end)

/** `later` has the modules that the page itself loads on demand, but always needs. Returns warnings. */
export const markPages = async (
  site: string,
  { fingerprint, name: folder }: NodeFolder,
  later: ReadonlyArray<string>
): Promise<ReadonlyArray<string>> => {
  const needed = [...await closureOf(site, [`${folder}/shell.js`, `${folder}/node.js`, ...later])]
  return Fs.readdirSync(site, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html")).flatMap(
    (path) => {
      const html = Fs.readFileSync(join(site, path), "utf8")
      const top = "../".repeat(path.split(sep).length - 1) || "./"
      // Any other page may never start a node.
      const preloads = (path === "index.html" ? needed : needed.slice(0, 1)).filter((one) => !html.includes(one))
        .map((one) => `<link rel="modulepreload" fetchpriority="low" href="${top}${one}">`)
      const rules = fingerprint === null ? "" : `<meta name="hostless-rules" content="${fingerprint}">`
      const loading = withHeadEnd(
        html,
        `${rules}<script async src="${top}${folder}/loading.js"></script>${preloads.join("")}`
      )
      Fs.writeFileSync(
        join(site, path),
        withHeadTags(loading, `<meta name="hostless-site" content="${top}${folder}/">`)
      )
      return /<(?:script|link)[^>]*\s(?:src|href)=["']\/(?!\/)/i.test(html)
        ? [`${path} has absolute URLs, so the site works only at a fixed path. With Vite, build the app with --base ./`]
        : []
    }
  )
}
