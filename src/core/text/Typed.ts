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

/** Decodes a text file: UTF-8, or UTF-16 as Notepad and PowerShell's `>` write it. A byte order mark is dropped. */
export const decodeText = (bytes: Uint8Array): string => {
  const [first, second] = bytes
  // Without a byte order mark, an ASCII first character still has a zero byte on one side.
  const encoding = (first === 0xff && second === 0xfe) || (first !== 0 && second === 0)
    ? "utf-16le"
    : (first === 0xfe && second === 0xff) || (first === 0 && second !== 0)
    ? "utf-16be"
    : "utf-8"
  return new TextDecoder(encoding).decode(bytes)
}
