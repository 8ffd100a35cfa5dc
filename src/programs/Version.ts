/** Set by `npm run release`. */
export const version = "0.7.0"
