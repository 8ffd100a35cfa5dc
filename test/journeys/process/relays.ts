/** Relays on loopback. Each prints its URL as its first line. */
import { fileURLToPath } from "node:url"
import { node, Run } from "./nodes.ts"

export const relays = {
  "hostless meet": (...folder: ReadonlyArray<string>): Run =>
    new Run(["meet", ...folder, "--ip", "127.0.0.1", "--port", "0"]),
  "another project's relay": (): Run =>
    new Run([], {}, [node, fileURLToPath(new URL("nostrRelay.mjs", import.meta.url))])
}
