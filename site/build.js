#!/usr/bin/env node
/** `npm run site`. */
import { existsSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { deadLinks } from "./deadLinks.js"
import { built, root } from "./documents.js"

const help = `Usage: npm run site [-- --base PATH]

Builds the guide, the tutorial, the API reference and the lab into site/dist, and fails on a dead link.
It needs "npm ci --prefix site" and "npm run build" before it, and no network.

  --base PATH  the path under which the site will be served, such as /hostless/ (default: /)
  --help       this text`

const needs = {
  "site/node_modules/vitepress": "npm ci --prefix site",
  "dist/index.d.ts": "npm run build",
  "dist/lab/index.html": "npm run build"
}

const main = async () => {
  const { values } = parseArgs({ options: { base: { type: "string" }, help: { type: "boolean", short: "h" } } })
  if (values.help) return console.log(help)
  const { base = "/" } = values
  if (!/^\/(?:[\w.~-]+\/)*$/.test(base)) throw new Error("--base begins and ends with a slash, as /hostless/ does.")
  for (const [path, command] of Object.entries(needs)) {
    if (!existsSync(join(root, path))) throw new Error(`There is no ${path}: run "${command}" first.`)
  }
  // Imported only now, so that the help and the advice above need nothing installed.
  const { stage } = await import("./stage.js")
  const { build } = await import("vitepress")
  stage()
  process.env["SITE_BASE"] = base
  await build(import.meta.dirname)
  const dead = deadLinks(built, base)
  if (dead.length > 0) throw new Error(`These links lead nowhere; mend them in their documents:\n${dead.join("\n")}`)
  console.log(`site/dist is built, and has no dead link. To look at it: npm start --prefix site -- --base ${base}`)
}

await main().catch((error) => {
  console.error(`${error.message}\nSee also: npm run site -- --help`)
  process.exitCode = 1
})
