/**
 * The client for your own app, in a browser or in Node. Start with `connect`, or with `host` to run a node in the tab.
 * @example
 * ```ts
 * import { connect } from "hostless/client"
 * import { Pong } from "hostless/games"
 *
 * const room = await connect({ game: Pong })
 * room.setReady()
 * ```
 */
export type { Explanation } from "../core/diagnosis/Explain.ts"
export type { Point, Points } from "../core/smoothing/Smoothing.ts"
export type { PeerRoute, RoutesStatus } from "../protocol/Routes.ts"
export * from "./ClientError.ts"
export * from "./connect.ts"
export * from "./host.ts"
export type { Motion } from "./Play.ts"
export type * from "./Room.ts"
export type { TabStatus } from "./tab/NodeInTab.ts"
export type { StorageLike } from "./TabStore.ts"
export type * from "./Transport.ts"
export type { WebSocketClass } from "./WebSocketEndpoint.ts"
export type { WebOptions } from "./WebTransport.ts"
