/** Builds the benchmark's pages with `hostless build`, and serves them with a meeting server on loopback. */
import { FileSystem } from "@effect/platform"
import { Effect } from "effect"
import type * as Esbuild from "esbuild"
import { execFileSync } from "node:child_process"
import { existsSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import * as MeetServer from "../../src/layers/meet/MeetServer.ts"

/** Relative to the built studies. */
const fileOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

export const hasTrystero = (): boolean => existsSync(fileOf("bench/trystero/node_modules/trystero"))

export const serve = Effect.fnUntraced(function*(withTrystero: boolean) {
  const scratch = yield* Effect.orDie((yield* FileSystem.FileSystem).makeTempDirectoryScoped())
  const [app, site] = [join(scratch, "app"), join(scratch, "site")]
  const entryPoints = {
    index: fileOf("bench/tabs/page.ts"),
    ...(withTrystero && { trystero: fileOf("bench/trystero/page.js") })
  }
  const { build } = createRequire(import.meta.url)("esbuild") as typeof Esbuild
  yield* Effect.promise(() =>
    build({ entryPoints, outdir: app, bundle: true, splitting: true, minify: true, format: "esm" })
  )
  for (const name of Object.keys(entryPoints)) {
    writeFileSync(join(app, `${name}.html`), `<!doctype html><script type="module" src="${name}.js"></script>`)
  }
  execFileSync(process.execPath, [
    fileOf("bin/hostless.js"),
    "build",
    fileOf("bench/tabs/game.js"),
    "--app",
    app,
    "--out",
    site
  ], {
    stdio: "pipe"
  })
  return `http://127.0.0.1:${yield* MeetServer.serve({ address: "127.0.0.1", port: 0, directory: site })}/`
})
