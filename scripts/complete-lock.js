#!/usr/bin/env node
/**
 * Adds the platform packages that npm left out of package-lock.json because the registry lacks them. No dependencies.
 *
 * npm silently drops an optional dependency that it cannot fetch, and `npm ci` then rejects the lock file on every
 * machine. The entries are added with name, version and platform, so each is fetched only on its own platform. They
 * have no checksums.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"

const help = `Usage: node scripts/complete-lock.js [--root DIR]

Adds the platform packages that npm left out of package-lock.json because its registry lacks them, so that "npm ci"
accepts the file. Run it after "npm install" when "npm run architecture" asks for it.

  --root DIR  the project to update (default: this one)
  --help      show this help`

/**
 * @typedef {{ version?: string, dev?: boolean, devOptional?: boolean, peer?: boolean,
 *   optionalDependencies?: Record<string, string> }} Entry
 * @typedef {Record<string, Entry & Record<string, unknown>>} Packages
 */

const systems = new Set([
  "aix",
  "android",
  "darwin",
  "freebsd",
  "linux",
  "netbsd",
  "openbsd",
  "openharmony",
  "sunos",
  "win32"
])
const processors = new Set(["arm", "arm64", "ia32", "loong64", "mips64el", "ppc64", "riscv64", "s390x", "x64"])

/**
 * The platform in a package's name, as in `@rollup/rollup-linux-arm64-musl`, or null if there is none.
 * @param {string} name
 */
const platformOf = (name) => {
  const parts = name.slice(name.indexOf("/") + 1).split("-")
  const os = parts.find((part) => systems.has(part))
  const cpu = parts.find((part) => processors.has(part))
  if (os === undefined || cpu === undefined) return null
  const libc = os !== "linux" ? null : /-musl/.test(name) ? "musl" : /-(?:gnu|glibc)/.test(name) ? "glibc" : null
  return { cpu: [cpu], ...(libc === null ? {} : { libc: [libc] }), os: [os] }
}

/**
 * The path at which Node resolves a package when it is imported from another, or null.
 * @param {Packages} packages
 * @param {string} from
 * @param {string} name
 * @returns {string | null}
 */
const find = (packages, from, name) => {
  const here = `${from === "" ? "" : `${from}/`}node_modules/${name}`
  if (Object.hasOwn(packages, here)) return here
  return from === "" ? null : find(packages, from.slice(0, Math.max(0, from.lastIndexOf("node_modules/") - 1)), name)
}

/**
 * @param {Packages} packages
 * @returns {{ complete: Packages, added: Array<string>, unknown: Array<string> }}
 */
const completed = (packages) => {
  const complete = { ...packages }
  /** @type {Array<string>} */
  const added = []
  /** @type {Array<string>} */
  const unknown = []
  for (const [from, entry] of Object.entries(packages)) {
    for (const [name, version] of Object.entries(entry.optionalDependencies ?? {})) {
      const found = find(complete, from, name)
      const platform = platformOf(name)
      // Any installed version is taken to satisfy a range. Only exact versions are compared and added.
      const exact = /^\d+\.\d+\.\d+(?:-[\w.-]+)?$/.test(version)
      if (found !== null && (!exact || complete[found]?.version === version)) continue
      if (platform === null || !exact) {
        unknown.push(`${name}@${version}`)
        continue
      }
      const { dev, devOptional, peer } = entry
      complete[found === null ? `node_modules/${name}` : `${from}/node_modules/${name}`] = {
        version,
        cpu: platform.cpu,
        ...(dev === undefined ? {} : { dev }),
        ...(devOptional === undefined ? {} : { devOptional }),
        ...("libc" in platform ? { libc: platform.libc } : {}),
        optional: true,
        os: platform.os,
        ...(peer === undefined ? {} : { peer })
      }
      added.push(`${name}@${version}`)
    }
  }
  const sorted = Object.entries(complete).sort(([a], [b]) => a.localeCompare(b, "en"))
  return { complete: Object.fromEntries(sorted), added, unknown }
}

const args = process.argv.slice(2)
if (args.includes("--help") || args.includes("-h")) {
  console.log(help)
} else if (args.length > 0 && (args.length !== 2 || args[0] !== "--root" || !existsSync(String(args[1])))) {
  console.error(`Invalid arguments: ${args.join(" ")}\n\n${help}`)
  process.exitCode = 2
} else {
  const file = join(resolve(args[1] ?? join(dirname(fileURLToPath(import.meta.url)), "..")), "package-lock.json")
  const lock = JSON.parse(readFileSync(file, "utf8"))
  const { added, complete, unknown } = completed(lock.packages)
  if (added.length > 0) writeFileSync(file, `${JSON.stringify({ ...lock, packages: complete }, null, 2)}\n`)
  console.log(`${added.length} package${added.length === 1 ? "" : "s"} added to package-lock.json.`)
  if (unknown.length > 0) {
    console.error(
      `Not added, because the name has no platform or the version is not exact: ${unknown.join(", ")}`
    )
    process.exitCode = 1
  }
}
