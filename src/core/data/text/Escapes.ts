/** Keeps players' text from controlling a terminal. */

/** The characters that JSON leaves as they are, although they start a control sequence, break a line or change its direction. */
const controls = /[\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g

/** Writes those characters as `\uXXXX`. JSON keeps its meaning. */
export const escapeControls = (text: string): string =>
  text.replace(controls, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`)
