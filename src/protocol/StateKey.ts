/** The field of an envelope that holds the game's own state. See `RuleEnvelope.ts`. */
export const stateKey = "$state"

/** A path as the game's author knows it. */
export const withinState = (path: ReadonlyArray<PropertyKey>): ReadonlyArray<PropertyKey> =>
  path[0] === stateKey ? path.slice(1) : path
