/** Decides whether compiled rules are still current. */
import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"

/** What a compilation depended on. */
export interface Inputs {
  readonly files: ReadonlyArray<string>
  /** The names of environment variables, and the prefixes of others. */
  readonly variables: ReadonlyArray<string>
  readonly prefixes: ReadonlyArray<string>
}

export const textOf = (file: string): string | null => {
  try {
    return readFileSync(file, "latin1")
  } catch {
    return null
  }
}

export const hashOf = (value: unknown, digits = 16): string =>
  createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, digits)

export const stampOf = ({ files, prefixes, variables }: Inputs, env: NodeJS.ProcessEnv): string => {
  const counts = (name: string): boolean => variables.includes(name) || prefixes.some((one) => name.startsWith(one))
  return hashOf([files.map(textOf), Object.entries(env).filter(([name]) => counts(name)).sort()])
}
