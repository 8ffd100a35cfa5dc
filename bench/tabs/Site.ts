/** Builds the benchmark's Vite app with `hostless build`, and serves it with a meeting server on loopback. */
import { FileSystem } from "@effect/platform"
import { Effect } from "effect"
import type * as Esbuild from "esbuild"
import { execFileSync } from "node:child_process"
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { gzipSync } from "node:zlib"
import * as MeetServer from "../../src/layers/http/meet/MeetServer.ts"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"

export interface Plan {
  /** A built clone of this repository. By default, this one. */
  readonly checkout?: string
  readonly rate: number
  /** Added to `hostless.json`. */
  readonly settings: object
}

export interface Site {
  readonly url: string
  /** The gzipped size of the file at this URL, or 0 if there is none. */
  readonly bytesOf: (url: string) => number
}

/** Relative to the built studies. */
const fileOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

export const hasTrystero = (): boolean => existsSync(fileOf("bench/trystero/node_modules/trystero"))

const pageWith = (script: string): string => `<!doctype html><script type="module" src="./${script}"></script>`

/** As in the templates. */
const viteConfig = `import { hostless } from "hostless/vite"
export default { plugins: [hostless({ game: "./game.js" })] }
`

const writeGame = (project: string, site: string, { checkout = fileOf(""), rate, settings }: Plan): void => {
  if (!existsSync(join(checkout, "dist/tab"))) throw new Error(`${checkout} is not a built clone of hostless.`)
  mkdirSync(join(project, "node_modules"), { recursive: true })
  for (const name of ["hostless", "effect", "vite"]) {
    const target = resolve(checkout, name === "hostless" ? "" : `node_modules/${name}`)
    symlinkSync(target, join(project, "node_modules", name), "junction")
  }
  cpSync(fileOf("bench/tabs/page.ts"), join(project, "page.ts"))
  cpSync(fileOf(`bench/tabs/${rate === 0 ? "idle" : "game"}.js`), join(project, "game.js"))
  writeFileSync(join(project, "rate.js"), `export const rate = ${rate}\n`)
  writeFileSync(join(project, "vite.config.js"), viteConfig)
  writeFileSync(join(project, "index.html"), pageWith("page.ts"))
  writeFileSync(join(project, "package.json"), JSON.stringify({ type: "module", devDependencies: { vite: "*" } }))
  execFileSync(process.execPath, [resolve(checkout, "bin/hostless.js"), "build", "./game.js", "--out", site], {
    cwd: project,
    env: { ...process.env, NODE_ENV: "production" },
    stdio: "pipe"
  })
  const file = join(site, "hostless.json")
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), ...settings }))
}

const writeOtherPages = (site: string): void => {
  const entryPoints = {
    star: fileOf("bench/tabs/starPage.ts"),
    ...(hasTrystero() && { trystero: fileOf("bench/trystero/page.js") })
  }
  const { buildSync } = createRequire(import.meta.url)("esbuild") as typeof Esbuild
  buildSync({ entryPoints, outdir: site, bundle: true, minify: true, format: "esm" })
  for (const name of Object.keys(entryPoints)) writeFileSync(join(site, `${name}.html`), pageWith(`${name}.js`))
}

export const serve = Effect.fnUntraced(function*(plan: Plan) {
  const scratch = yield* Effect.orDie((yield* FileSystem.FileSystem).makeTempDirectoryScoped())
  const directory = join(scratch, "site")
  yield* Effect.try({
    try: () => {
      writeGame(join(scratch, "project"), directory, plan)
      writeOtherPages(directory)
    },
    catch: (error) => new BenchError({ detail: `Cannot build the benchmark's site. ${(error as Error).message}` })
  })
  const site: Site = {
    url: `http://127.0.0.1:${yield* MeetServer.serve({ address: "127.0.0.1", port: 0, directory })}/`,
    bytesOf: (url) => {
      const file = join(directory, new URL(url).pathname.replace(/\/$/, "/index.html"))
      return existsSync(file) ? gzipSync(readFileSync(file)).length : 0
    }
  }
  return site
})
