/** The installed Chromium, for studies that need a browser. */
import { Effect, type Scope } from "effect"
import { createRequire } from "node:module"
import type * as Playwright from "playwright-core"
import { BenchError } from "../src/programs/measure/bench/NodeProcess.ts"

export const launch = (...args: ReadonlyArray<string>): Effect.Effect<Playwright.Browser, BenchError, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.tryPromise({
      try: () =>
        (createRequire(import.meta.url)("playwright-core") as typeof Playwright).chromium.launch({
          executablePath: process.env["CHROMIUM_PATH"] ?? "/usr/bin/chromium",
          args: ["--disable-gpu", ...args]
        }),
      catch: () =>
        new BenchError({ detail: "Chromium failed to start. Install it, or set CHROMIUM_PATH to its executable." })
    }),
    (opened) => Effect.promise(() => opened.close())
  )
