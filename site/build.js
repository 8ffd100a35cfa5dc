#!/usr/bin/env node
/** `npm run site`. */
import { existsSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { deadLinks } from "./deadLinks.js"
import { built, root } from "./documents.js"

const help = `Usage: npm run site [-- --base PATH --relay URL --stun URL]

Builds the guide, the tutorial, the API reference, the lab and the games into site/dist, and fails on a dead link.
Run "npm ci --prefix site" and "npm run build" first. The build needs no network.

  --base PATH  the path under which the site will be served, such as /hostless/ (default: /)
  --relay URL  a relay for the games of "Play now"; repeatable (default: none, so only tabs of one browser can play)
  --stun URL   a STUN server for those games; repeatable (default: none)
  --help       show this help`

const needs = {
  "site/node_modules/vitepress": "npm ci --prefix site",
  "dist/entries/games.d.ts": "npm run build",
  "dist/lab/index.html": "npm run build"
}

const main = async () => {
  const { values } = parseArgs({
    options: {
      base: { type: "string" },
      relay: { type: "string", multiple: true },
      stun: { type: "string", multiple: true },
      help: { type: "boolean", short: "h" }
    }
  })
  if (values.help) return console.log(help)
  const { base = "/" } = values
  if (!/^\/(?:[\w.~-]+\/)*$/.test(base)) throw new Error("--base must begin and end with a slash, as in /hostless/.")
  for (const [path, command] of Object.entries(needs)) {
    if (!existsSync(join(root, path))) throw new Error(`${path} is missing. Run "${command}" first.`)
  }
  // Imported late, so that --help and the checks above work with nothing installed.
  const { stage } = await import("./stage.js")
  const { build } = await import("vitepress")
  stage({ relays: values.relay ?? [], stun: values.stun ?? [] })
  process.env["SITE_BASE"] = base
  await build(import.meta.dirname)
  const dead = deadLinks(built, base)
  if (dead.length > 0) throw new Error(`Fix these dead links in their source documents:\n${dead.join("\n")}`)
  console.log(`Built site/dist with no dead links. To view it: npm start --prefix site -- --base ${base}`)
}

await main().catch((error) => {
  console.error(`${error.message}\nSee also: npm run site -- --help`)
  process.exitCode = 1
})
