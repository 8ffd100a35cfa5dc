import { define } from "hostless/games"
import { tally } from "../tally.js"

/** The words "committed" and "updated" select that ordering and version 2. @param {string} variant */
export const gameOf = (variant) => {
  const game = tally(variant.includes("committed") ? "committed" : "tick")
  return variant.includes("updated") ? define({ ...game, version: 2, migrations: { 1: (old) => old } }) : game
}
