/**
 * Runs a boardgame.io game on hostless, and connects boardgame.io's clients to it. It needs version 0.50 of that package.
 * @example
 * ```ts
 * import { Client } from "boardgame.io/client"
 * import { fromBoardgameIO, Hostless } from "hostless/boardgame"
 *
 * const TicTacToe = { name: "tic-tac-toe", moves: {} }
 * const game = fromBoardgameIO(TicTacToe)
 * Client({ game: TicTacToe, multiplayer: Hostless({ game }), playerID: "0" }).start()
 * ```
 */
export { type BoardgameOptions, type BoardgameRules, fromBoardgameIO } from "./Rules.ts"
export { Hostless, type TransportOptions } from "./Transport.ts"
