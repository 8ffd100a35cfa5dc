/** What runners and gateways need of PostgreSQL, as one module that a server with the embedded storage never loads. */
export { layer as replaysLayer } from "../replays/ReplayDatabasePostgres.ts"
export { layer as storageLayer } from "./postgres/ClusterStoragePostgres.ts"
export { make as makePlayers } from "./postgres/PlayerDatabasePostgres.ts"
export { open as openKeys } from "./postgres/PostgresKeys.ts"
