/**
 * A small kit for testing a game's rules, with any test runner and without a node.
 * @example
 * ```ts
 * import { Gather } from "hostless/games"
 * import { testRoom } from "hostless/testkit"
 *
 * const room = testRoom(Gather, { players: ["Ada", "Bo"] })
 * room.tick(60)
 * console.log(room.view)
 * ```
 */
export type { SavedMatch } from "./Saved.ts"
export { testRoom } from "./TestRoom.ts"
export type { TestRoom, TestRoomOptions } from "./Types.ts"
