#!/usr/bin/env node
/**
 * Copies into this directory what `hostless-cli` ships and a checkout keeps elsewhere: the built program, the page, the
 * lab, the inspector, the files for `hostless build`, the licence, and the library's tarball for `hostless new`. `npm pack` and `npm publish` run it before packing,
 * and with `--undo` afterwards. Given a directory, it copies the files there instead.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { resolve } from "node:path"
import { packLibrary } from "./library.js"

const [, , given = "."] = process.argv
const target = (/** @type {string} */ path) => resolve(import.meta.dirname, given === "--undo" ? "." : given, path)

if (given === "--undo") {
  for (const path of ["dist", "LICENSE"]) rmSync(target(path), { recursive: true, force: true })
} else {
  mkdirSync(target("dist"), { recursive: true })
  // First, because this builds the checkout if it is out of date.
  packLibrary(target("dist/hostless.tgz"))
  for (const path of ["dist/program", "dist/web", "dist/lab", "dist/inspector", "dist/tab", "LICENSE"]) {
    cpSync(resolve(import.meta.dirname, "..", path), target(path), {
      recursive: true,
      // Source maps are useless without the sources. Of dist/web, only the page's bundle is served, not the library's modules.
      filter: (source) => !/\.map$|\bdist.web.shell$/.test(source)
    })
  }
  for (const name of readdirSync(target("dist/program"))) {
    const file = target(`dist/program/${name}`)
    writeFileSync(file, readFileSync(file, "utf8").replace(/^\/\/# sourceMappingURL=.*$/m, ""))
  }
}
