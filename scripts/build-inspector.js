#!/usr/bin/env node
/** Builds the inspector's page. It has a folder of its own, which no node serves and no site includes. */
import { build } from "esbuild"
import { copyFileSync, readFileSync, writeFileSync } from "node:fs"
import { basename, extname, join, resolve } from "node:path"
import { licencesOf, packagesIn } from "./bundling.js"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given?.startsWith("-") || more.length > 0) {
  console.log(
    "Usage: node scripts/build-inspector.js [DIRECTORY]\n\nBuilds the inspector, by default into dist/inspector."
  )
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}
const outdir = given === undefined ? join(root, "dist/inspector") : resolve(given)

const { components, paths } = JSON.parse(readFileSync(join(root, "docs/openapi.json"), "utf8"))
const calls = Object.entries(paths).map(([path, { post }]) => ({
  name: basename(path),
  summary: post.summary,
  request: post.requestBody.content["application/json"].schema
}))

const { metafile } = await build({
  absWorkingDir: root,
  entryPoints: ["src/tools/inspector/main.tsx"],
  entryNames: "[name]-[hash]",
  outdir,
  bundle: true,
  minify: true,
  metafile: true,
  format: "esm",
  target: ["chrome108", "firefox115", "safari15.5"],
  define: { backendApi: JSON.stringify({ calls, definitions: components.schemas }) }
})

const page = Object.keys(metafile.outputs).reduce(
  (html, path) => html.replace(`main${extname(path)}`, basename(path)),
  readFileSync(join(root, "src/tools/inspector/index.html"), "utf8")
)
writeFileSync(join(outdir, "index.html"), page)
copyFileSync(join(root, "src/showcase/page/public/icon.svg"), join(outdir, "icon.svg"))

// Headless Tree is under the MIT licence, but its packages have no licence file.
const packages = packagesIn(metafile).filter((directory) => !directory.includes("@headless-tree/"))
const treeLicence = readFileSync(join(root, "LICENSE"), "utf8").replace(
  /^Copyright .*/m,
  "Copyright (c) 2023 Lukas Bach"
)
const licences = licencesOf(root, "Third-party licences in this folder", packages)
writeFileSync(
  join(outdir, "licences.md"),
  `${licences}\n\n## @headless-tree/core, @headless-tree/react\n\n${treeLicence}`
)
