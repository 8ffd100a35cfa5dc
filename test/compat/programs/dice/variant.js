/** What a page and its Worker share: the query selects the game, and moves the calendar as `letters/clock.cjs` does. */
import { dice } from "./rules.js"

/** @param {string} query */
export const applyVariant = (query) => {
  const { kind, offsetMs, version } = Object.fromEntries(new URLSearchParams(query))
  const realNow = Date.now
  Date.now = () => realNow() + Number(offsetMs)
  return dice(Number(version), /** @type {never} */ (kind), { hasServer: false })
}
