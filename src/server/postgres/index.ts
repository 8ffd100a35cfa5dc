/**
 * A pool for your own tables, at any address that works for the rooms and for `psql`. It needs the package `pg`, which
 * reads addresses differently by itself: it takes `sslmode=require` for `verify-full`, for example.
 * @example
 * ```ts
 * import { createPool } from "hostless/postgres"
 *
 * const database = createPool(process.env["DATABASE_URL"]!)
 * const { rows } = await database.query("SELECT 1 AS one")
 * ```
 */
export { createPool, type PoolOptions } from "../../layers/server/storage/postgres/AppPool.ts"
