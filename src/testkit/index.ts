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
export { type TestRoom, testRoom, type TestRoomOptions } from "./TestRoom.ts"
