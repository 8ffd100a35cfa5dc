/** Set by `npm run release`. */
export const version = "0.8.0"
