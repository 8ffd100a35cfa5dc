/**
 * The one file from which a server starts: its compiled rules and its server file. They remain two modules, held as text,
 * because players may download the rules, and must never get the server file.
 */
import { serverMark } from "../../protocol/ServerMark.ts"

export interface Modules {
  readonly rules: string
  readonly server: string | null
}

/** Running the file is the same as `hostless serve FILE`, in the same process. */
const start = `if (import.meta.main) {
  process.argv.splice(2, 0, "serve", "--game", import.meta.filename)
  await import(new URL("bin/hostless.js", import.meta.resolve("hostless/package.json")))
}
`

export const format = ({ rules, server }: Modules): string =>
  `${serverMark}\nexport const rules = ${JSON.stringify(rules)}\nexport const server = ${
    JSON.stringify(server)
  }\n${start}`

/**
 * Null if the text is another kind of module.
 * @throws Error if it has been damaged.
 */
export const parse = (text: string): Modules | null => {
  if (!text.startsWith(serverMark)) return null
  const lines = text.split(/\r?\n/)
  const valueOf = (name: keyof Modules): unknown => {
    const head = `export const ${name} = `
    try {
      return JSON.parse(lines.find((line) => line.startsWith(head))?.slice(head.length) ?? "")
    } catch {
      return undefined
    }
  }
  const rules = valueOf("rules")
  const server = valueOf("server")
  if (typeof rules === "string" && (server === null || typeof server === "string")) return { rules, server }
  throw new Error("The server's built file has been edited or cut short. Build it again.")
}
