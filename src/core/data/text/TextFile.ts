/** The one decoder for text files: UTF-8, or UTF-16 as Notepad and PowerShell's `>` write it. */

/** The encoding of a file that starts with these bytes. */
export const encodingOf = ([first, second]: Uint8Array): string =>
  // Without a byte order mark, an ASCII first character still has a zero byte on one side.
  (first === 0xff && second === 0xfe) || (first !== 0 && second === 0)
    ? "utf-16le"
    : (first === 0xfe && second === 0xff) || (first === 0 && second !== 0)
    ? "utf-16be"
    : "utf-8"

const strictly = (encoding: string, bytes: Uint8Array): string | null => {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/**
 * The file's text without a byte order mark. Other encodings, such as Windows-1252, cannot be told apart, and a wrong
 * guess would change names in silence.
 * @throws an error whose message starts with `subject`, and never quotes the file.
 */
export const decodeText = (bytes: Uint8Array, subject = "The file"): string => {
  const encoding = encodingOf(bytes)
  const text = strictly(encoding, bytes)
  // No text has zeros, but UTF-32 would decode to many.
  if (text !== null && !text.includes("\0")) return text.replace(/^\ufeff+/, "")
  const line = new TextDecoder(encoding).decode(bytes).split("\ufffd")[0]!.split("\0")[0]!.split("\n").length
  throw new TypeError(`${subject} has an unsupported encoding or is damaged, at line ${line}. Save it as UTF-8.`)
}

/** Why a text that somebody else has decoded as UTF-8 is unreadable, or null if that is not the cause. */
export const misreadingOf = (text: string): string | null =>
  text.startsWith("\ufffd\ufffd") || text.slice(0, 2).includes("\0")
    ? "The file is in UTF-16, but was read as UTF-8. Save it as UTF-8."
    : null
