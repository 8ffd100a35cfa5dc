/** The backend API of a real server. */
import { test } from "vitest"
import { checkAccess, checkBadInput, checkCalls, checkOperator, start } from "./studio.ts"

test("a backend manages its matches on a server behind a proxy", async () => {
  const studio = await start("serve", true)
  for (const check of [checkAccess, checkBadInput, checkCalls, checkOperator]) await check(studio)
})

test("the same calls work in development, where a local user still needs the token", async () => {
  const studio = await start("play", false)
  for (const check of [checkAccess, checkCalls]) await check(studio)
})
