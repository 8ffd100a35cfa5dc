/** Runs a boardgame.io game on hostless. It needs the package `boardgame.io`, at version 0.50. */
export type { Game as BoardgameIOGame } from "boardgame.io"
