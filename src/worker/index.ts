/**
 * The node that runs in a browser tab's Worker. You need it only to bundle that Worker yourself, for the `worker` option
 * of `host`. `hostless build` has one ready.
 * @example
 * ```ts
 * import { Gather } from "hostless/games"
 * import { runNode } from "hostless/worker"
 *
 * runNode(Gather)
 * ```
 */
export { runNode } from "./runNode.ts"
