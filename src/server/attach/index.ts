/**
 * Runs a game inside your own Node server, under a path and on the same port.
 * @example
 * ```ts
 * import { attach } from "hostless/attach"
 * import { createServer } from "node:http"
 * import game from "./game.js"
 *
 * const server = createServer((_request, response) => response.end("My site")).listen(3000)
 * const { rooms, url } = await attach(server, { game, path: "/game", dataDir: "./data" })
 * ```
 */
export { attach, type Attached, type FastifyApp } from "./Attach.ts"
export type { AttachOptions, LogEntry } from "./AttachOptions.ts"
