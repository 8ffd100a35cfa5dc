/** What runners and gateways need of PostgreSQL, as one module that a server with the embedded storage never loads. */
export { layer as storageLayer } from "../storage/postgres/ClusterStoragePostgres.ts"
export { make as makePlayers } from "../storage/postgres/PlayerDatabasePostgres.ts"
export { open as openKeys } from "../storage/postgres/PostgresKeys.ts"
export { layer as replaysLayer } from "../storage/replays/ReplayDatabasePostgres.ts"
