/** The backend API on runners, and its command line. */
import { test } from "vitest"
import { checkAccess, checkBadInput, checkCalls, checkCommands, checkOperator, start } from "./studio.ts"

test("a backend manages its matches on runners", async () => {
  const studio = await start("runners", true)
  for (const check of [checkAccess, checkBadInput, checkCalls, checkOperator]) await check(studio)
})

test("hostless rooms makes every call", async () => checkCommands(await start("runners", false)))
