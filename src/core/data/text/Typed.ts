/** Cleans up text that people type, paste or save with an editor. */

const quotes: Readonly<Record<string, string>> = { "\"": "\"", "'": "'", "“": "”", "‘": "’", "„": "“" }

/**
 * Removes what surrounds a value by accident: spaces, a carriage return, a byte order mark, and one pair of quotes that
 * no shell has removed (Docker's `--env-file` and `cmd.exe` leave them in).
 */
export const tidy = (text: string): string => {
  const trimmed = text.trim()
  const closing = quotes[trimmed.charAt(0)]
  const isQuoted = closing !== undefined && trimmed.indexOf(closing, 1) === trimmed.length - 1
  return isQuoted ? trimmed.slice(1, -1).trim() : trimmed
}

/**
 * The plain spelling of a keyword, number or list: lower case, no full-width characters, and no spaces around `,` and
 * `=` or between a number and its unit. Not for names, paths or secrets.
 */
export const plainSpelling = (text: string): string =>
  text.normalize("NFKC").toLowerCase().trim().replace(/\s+/g, " ").replace(/ ?([,=]) ?/g, "$1")
    .replace(/(\d) (?=[a-z%])/g, "$1")
