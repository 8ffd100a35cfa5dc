#!/usr/bin/env node
/**
 * npm's `prepare` script. When another project installs hostless from a git URL or a directory, this is the only script
 * that npm runs before it takes the files, so it has to build `dist/`.
 *
 * npm also runs it after `npm ci` in a checkout. Nothing is built then: `npm start` and `npm test` build what they need.
 */
import { existsSync, realpathSync } from "node:fs"
import { fileURLToPath } from "node:url"

const root = realpathSync(fileURLToPath(new URL("..", import.meta.url)))
/** The project that the package manager is working on. Only npm sets the first variable. */
const project = process.env["npm_config_local_prefix"] ?? process.env["INIT_CWD"]
const isOwnInstall = project !== undefined && existsSync(project) && realpathSync(project) === root
const hasSources = existsSync(new URL("../src", import.meta.url))

if (hasSources && !isOwnInstall) {
  // With --global, npm does not install a git dependency's build tools.
  if (process.env["npm_config_global"] === "true" && !existsSync(new URL("../node_modules", import.meta.url))) {
    console.error(
      "hostless: npm cannot build a git URL for a global install. "
        + "Run \"npm pack URL\", then \"npm install --global\" with the tarball that it writes."
    )
    process.exit(1)
  }
  process.argv = [...process.argv.slice(0, 2), "--if-needed"]
  // Standard output belongs to the package manager: `npm pack` prints the name of its tarball there.
  console.log = console.error
  await import("./build.js")
}
