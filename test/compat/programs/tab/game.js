import { tally } from "../tally.js"

/** The words "committed" and "updated" select that ordering and version 2. @param {string} variant */
export const gameOf = (variant) =>
  tally(variant.includes("committed") ? "committed" : "tick", variant.includes("updated") ? 2 : 1)
