/** Chooses the size of a repetition or a search: `scripted` in the suites, and `soak` in `npm run soak`. */
export const soaked = <A>(scripted: A, soak: A): A => process.env["TEST_SOAK"] === "true" ? soak : scripted
