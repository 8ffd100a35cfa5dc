#!/usr/bin/env node
/**
 * Puts beside this file what its package brings and a clone has elsewhere: the built program, the page, the licence. `--undo` takes
 * it away again. `npm pack` and `npm publish` run both. Given a directory, it puts them there instead.
 */
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { resolve } from "node:path"

const [, , given = "."] = process.argv
const here = (/** @type {string} */ path) => resolve(import.meta.dirname, given === "--undo" ? "." : given, path)

for (const path of ["dist/program", "dist/web", "dist/lab", "LICENSE"]) {
  if (given === "--undo") rmSync(here(path.split("/")[0] ?? path), { recursive: true, force: true })
  // Maps without their sources say nothing, and of the page only its bundle is served.
  else {cpSync(resolve(import.meta.dirname, "..", path), here(path), {
      recursive: true,
      filter: (source) => !/\.map$|\bweb.(?:app|Scene\.js|Scene\.d\.ts)$/.test(source)
    })}
}
if (given !== "--undo") {
  for (const name of readdirSync(here("dist/program"))) {
    const file = here(`dist/program/${name}`)
    writeFileSync(file, readFileSync(file, "utf8").replace(/^\/\/# sourceMappingURL=.*$/m, ""))
  }
}
