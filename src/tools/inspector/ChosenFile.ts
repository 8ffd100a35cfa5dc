import { decodeText } from "../../core/data/text/TextFile.ts"

/** The text of a file that the user has chosen. Rejects with a message for them. */
export const textIn = async (file: File): Promise<string> =>
  decodeText(new Uint8Array(await file.arrayBuffer()), file.name)
