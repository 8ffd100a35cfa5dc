/** Set by `npm run release`. */
export const version = "0.5.0"
