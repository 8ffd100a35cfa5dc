/** Measures the checkout and its build. Downloads are gzipped, because every static host offers that. */
import { execFileSync, execSync } from "node:child_process"
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { gzipSync } from "node:zlib"
import { bundleClient } from "./clientBundle.js"

const root = join(import.meta.dirname, "../..")

/** @param {ReadonlyArray<number>} numbers */
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0)

/** @param {string} directory @param {RegExp} pattern */
const textsIn = (directory, pattern) =>
  readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((path) => pattern.test(path))
    .map((path) => readFileSync(join(directory, path), "utf8"))

/** @param {ReadonlyArray<string>} texts */
const gzippedBytes = (texts) => sum(texts.map((text) => gzipSync(text).length))

/** Returns the path of the game. @param {string} project */
const copyArena = (project) => {
  cpSync(join(root, "program/templates/arena"), project, { recursive: true })
  mkdirSync(join(project, "node_modules"))
  for (const name of ["hostless", "effect", "qrcode", "vite"]) {
    symlinkSync(
      name === "hostless" ? root : join(root, "node_modules", name),
      join(project, "node_modules", name),
      "junction"
    )
  }
  return join(project, "game.ts")
}

const measureSites = () => {
  const scratch = mkdtempSync(join(tmpdir(), "hostless-sizes-"))
  try {
    const [arena, gather, raftian] = [copyArena(join(scratch, "project")), "gather", "raftian"].map((game, at) => {
      const site = join(scratch, `site-${at}`)
      execFileSync(process.execPath, [join(root, "bin/hostless.js"), "build", game, "--out", site], { stdio: "pipe" })
      return (/** @type {RegExp} */ pattern) => gzippedBytes(textsIn(site, pattern))
    })
    const code = /\.(?:js|css|html)$/
    const worker = /^hostless-\w+[\\/](?!shell).*\.js$/
    return {
      "site of the arena, gzipped bytes": arena(code),
      "site of the arena without the engine, gzipped bytes": arena(code) - arena(/^assets[\\/]engine-.*\.js$/),
      "site of Gather, gzipped bytes": gather(code),
      "Worker of Gather, gzipped bytes": gather(worker),
      "Worker of Raftian, gzipped bytes": raftian(worker)
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

/** @returns {Promise<import("./compare.js").Figures>} */
export const measure = async () => {
  // Under any other value, Vite makes development builds.
  process.env["NODE_ENV"] = "production"
  const [packed] = JSON.parse(execSync("npm pack --ignore-scripts --dry-run --json", { cwd: root, encoding: "utf8" }))
  const lines = textsIn(join(root, "src"), /\.(?:[jt]sx?|css|html)$/).map((text) => text.split("\n").length - 1)
  return {
    "package, unpacked bytes": packed.unpackedSize,
    "program, bytes": sum(textsIn(join(root, "dist/program"), /\.js$/).map((text) => Buffer.byteLength(text))),
    "client with the arena's rules, gzipped bytes": gzippedBytes((await bundleClient()).map(({ code }) => code)),
    ...measureSites(),
    "src, lines": sum(lines),
    "docs, words": sum(textsIn(join(root, "docs"), /\.md$/).map((text) => text.split(/\s+/).length))
  }
}
