/**
 * The Vite plugin. With it, the dev server runs nodes for your game, and `connect({ game })` finds them.
 * @example
 * ```ts
 * import { hostless } from "hostless/vite"
 *
 * export default { plugins: [hostless({ game: "./src/game.js" })] }
 * ```
 */
export type { DevNode } from "./DevCluster.ts"
export { hostless, type HostlessApi, type HostlessOptions } from "./plugin.ts"
