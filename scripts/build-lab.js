#!/usr/bin/env node
/** Builds the lab: its worker, its page with the tutorial embedded, and its service worker for offline use. */
import { build } from "esbuild"
import highlighter from "highlight.js/lib/common"
import { Marked } from "marked"
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { basename, join, resolve } from "node:path"
import { directImports, licencesOf, packagesIn } from "./bundling.js"
import { withExcerpts } from "./excerpts.js"
import { partsOf } from "./lessons.js"

const help = `Usage: npm run lab:build [-- DIRECTORY]

Builds the lab and its tutorial as static files that any web server can serve, by default into dist/lab.`

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given?.startsWith("-") || more.length > 0) {
  console.log(help)
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}
const outdir = given === undefined ? join(root, "dist/lab") : resolve(given)
if (given === undefined) rmSync(outdir, { recursive: true, force: true })

const tutorial = join(root, "docs/tutorial")
const pages = [
  "README.md",
  ...readdirSync(tutorial).filter((name) => /^\d/.test(name)).sort(),
  "glossary.md",
  "teachers.md",
  "solutions.md",
  "../lab.md"
]
  .map((name) => join(tutorial, name))

/** @param {string} file */
const chapterOf = (file) => {
  const text = withExcerpts(readFileSync(file, "utf8"))
  const marked = new Marked({
    renderer: {
      code({ lang, text: code }) {
        const block = `<pre><code>${
          highlighter.highlight(code, { language: lang === "ts" ? lang : "text" }).value
        }</code></pre>`
        return lang === "scenario"
          ? `<figure>${block}<button class="strong" data-scenario="${
            encodeURIComponent(code)
          }">Run this</button></figure>`
          : block
      },
      // The lab contains only these pages, so other links become plain text.
      link({ href, tokens }) {
        const [path, section] = href.split("#")
        const page = path === "" ? file : resolve(file, "..", path)
        const words = this.parser.parseInline(tokens)
        const fields = new URLSearchParams({ chapter: basename(page, ".md"), ...section && { section } })
        return pages.includes(page) ? `<a href="#${fields}">${words}</a>` : words
      },
      heading({ depth, text: title, tokens }) {
        const id = title.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-")
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>`
      },
      image: () => ""
    }
  })
  const { heading, rest, steps } = partsOf(text)
  return {
    name: basename(file, ".md"),
    title: /^# (.*)/.exec(text)?.[1],
    heading: marked.parse(heading),
    steps: steps.map(({ markdown, ...step }) => ({ ...step, html: marked.parse(markdown) })),
    html: marked.parse(rest),
    scenario: /```scenario\n([^`]*)/.exec(text)?.[1] ?? null
  }
}

const platform = join(root, "src/showcase/lab/worker/platform.ts")

/** @type {import("esbuild").Plugin} */
const forBrowsers = {
  name: "for-browsers",
  setup(bundler) {
    bundler.onResolve({ filter: /^node:/ }, () => ({ path: platform }))
  }
}

/** @type {Set<string>} */
const packages = new Set()

/** Returns the names of the files written. @param {string} name @param {string} source @param {import("esbuild").BuildOptions} options */
const bundle = async (name, source, options) => {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: { [name]: `src/showcase/lab/${source}` },
    outdir,
    entryNames: "[name]-[hash]",
    bundle: true,
    minify: true,
    target: ["es2022", "safari16"],
    legalComments: "none",
    logLevel: "error",
    plugins: [forBrowsers, directImports],
    ...options,
    metafile: true
  })
  for (const directory of packagesIn(metafile)) packages.add(directory)
  return Object.keys(metafile.outputs).map((path) => basename(path))
}

const [worker] = await bundle("worker", "worker/main.ts", { inject: [platform] })
const define = { WORKER: JSON.stringify(worker), CHAPTERS: JSON.stringify(pages.map(chapterOf)) }
const page = await bundle("main", "page/main.tsx", { define, format: "esm", splitting: true, jsx: "automatic" })
await bundle("offline", "page/offline.ts", {
  entryNames: "[name]",
  define: { FILES: JSON.stringify(["./", "index.html", "icon.svg", worker, ...page]) }
})
writeFileSync(
  join(outdir, "index.html"),
  readFileSync(join(root, "src/showcase/lab/page/index.html"), "utf8").replace(
    /main(\.\w+)/g,
    (_, end) => `${page.find((name) => name.startsWith("main-") && name.endsWith(end))}`
  )
)
copyFileSync(join(root, "src/showcase/page/public/icon.svg"), join(outdir, "icon.svg"))
writeFileSync(join(outdir, "licences.md"), licencesOf(root, "Third-party licences in the lab", packages))
if (process.env.npm_lifecycle_event === "lab:build") console.log(`The lab is in ${outdir}.`)
