import { test } from "vitest"
import { hasPostgres } from "./postgres.ts"
import { eraseInPostgres } from "./runnerErasure.ts"

test.skipIf(!hasPostgres)(
  "an erased account is in no row of PostgreSQL, with the tables and grants of 0.4.0 (skipped without it)",
  () => eraseInPostgres(true)
)
