/** Decodes text files: UTF-8, or UTF-16 with the byte order mark that Notepad and PowerShell's `>` write. */
import { getBOMEncoding } from "@exodus/bytes/encoding-browser.js"

/** A decoder for the file that starts with these bytes. It drops the byte order mark. */
export const decoderFor = (start: Uint8Array, fatal = false): InstanceType<typeof TextDecoder> =>
  new TextDecoder(getBOMEncoding(start) ?? "utf-8", { fatal })

/**
 * The file's text. Other encodings, such as Windows-1252, cannot be told apart, and a wrong guess would change names
 * in silence.
 * @throws an error whose message starts with `subject`, and never quotes the file.
 */
export const decodeText = (bytes: Uint8Array, subject = "The file"): string => {
  try {
    const text = decoderFor(bytes, true).decode(bytes)
    // No text contains NUL, but UTF-32 and unmarked UTF-16 decode to many.
    if (!text.includes("\0")) return text.replace(/^\ufeff+/, "")
  } catch {
    // Reported below.
  }
  const line = decoderFor(bytes).decode(bytes).split("\ufffd")[0]!.split("\0")[0]!.split("\n").length
  throw new TypeError(`${subject} has an unsupported encoding or is damaged, at line ${line}. Save it as UTF-8.`)
}
