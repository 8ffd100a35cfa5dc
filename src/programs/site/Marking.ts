/** Marks a site's pages as part of it, and lets them load in parallel the modules that they will need. */
import * as Fs from "node:fs"
import { join, posix, sep } from "node:path"
import * as Html from "../../layers/assets/Html.ts"
import type { NodeFolder } from "./NodeFolder.ts"
import { readPage } from "./PageText.ts"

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

/** The URLs of a page's scripts and `link` elements. */
const resourcesOf = (html: string): ReadonlyArray<string> =>
  Html.elementsOf(html).filter(({ tagName }) => tagName === "script" || tagName === "link")
    .flatMap((element) => Html.attributeOf(element, element.tagName === "script" ? "src" : "href")?.trim() ?? [])

/** `later` has the modules that the page itself loads on demand, but always needs. Returns warnings. */
export const markPages = async (
  site: string,
  { codeHash, engine, fingerprint, name: folder }: NodeFolder,
  later: ReadonlyArray<string>
): Promise<ReadonlyArray<string>> => {
  const needed = [...await closureOf(site, [`${folder}/shell.js`, `${folder}/node.js`, ...later])]
  const ofEngine = [...await closureOf(site, engine === null ? [] : [posix.join(folder, engine)])]
  const forFounders = JSON.stringify(ofEngine.filter((one) => !needed.includes(one)).map((one) => `./${one}`))
  return Fs.readdirSync(site, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html")).flatMap(
    (path) => {
      const html = readPage(join(site, path))
      const top = "../".repeat(path.split(sep).length - 1) || "./"
      const resources = resourcesOf(html)
      // Any other page may never start a node.
      const preloads = (path === "index.html" ? needed : needed.slice(0, 1))
        .filter((one) => !resources.some((url) => `/${url}`.endsWith(`/${one}`)))
        .map((one) => `<link rel="modulepreload" fetchpriority="low" href="${Html.escaped(top + one)}">`)
      const rules = Object.entries({ rules: codeHash, fingerprint })
        .map(([name, hash]) => hash === null ? "" : `<meta name="hostless-${name}" content="${hash}">`).join("")
      const data = path === "index.html" ? ` data-engine="${Html.escaped(forFounders)}"` : ""
      const loading = Html.withHeadTags(
        html,
        "end",
        `${rules}<script async src="${top}${folder}/loading.js"${data}></script>${preloads.join("")}`
      )
      Fs.writeFileSync(
        join(site, path),
        Html.withHeadTags(loading, "start", `<meta name="hostless-site" content="${top}${folder}/">`)
      )
      return resources.some((url) => /^\/(?!\/)/.test(url))
        ? [`${path} has absolute URLs, so the site works only at a fixed path. With Vite, build the app with --base ./`]
        : []
    }
  )
}
