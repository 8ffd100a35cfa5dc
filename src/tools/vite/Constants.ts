/** The config's `define` and `import.meta.env`, for code that runs on a node. */
import type * as Vite from "vite"

/** The rules also run in the page, and must be the same there. A server file runs only on Node. */
export type Role = "rules" | "server"

/** The globals of Node that a config may replace for the sake of the page. */
const shims: Readonly<Record<Role, RegExp>> = {
  rules: /^global$/,
  server: /^global$|^(?:global(?:This)?\.)?(?:process|Buffer)(?:\.|$)/
}

export const constantsOf = (config: Vite.ResolvedConfig, role: Role): Record<string, unknown> => {
  const env = Object.entries(config.env)
    .map(([name, value]) => [`import.meta.env.${name}`, JSON.stringify(value)])
  // Vite 5 has no environments.
  const own = config.environments?.[role === "rules" ? "client" : "ssr"]?.define
  const defined = Object.entries({ ...config.define, ...own }).filter(([name]) => !shims[role].test(name))
  return Object.fromEntries([...env, ...defined])
}

/** Adds the constant that Vite gives only to pages. */
export const defineOf = (config: Vite.ResolvedConfig, role: Role): Record<string, unknown> => ({
  ...role === "rules" && { "process.env.NODE_ENV": JSON.stringify(process.env["NODE_ENV"] || config.mode) },
  ...constantsOf(config, role)
})

/** A string in `define` is code. Undefined unless that is JSON. */
const valueOf = (defined: unknown): unknown => {
  try {
    return typeof defined === "string" ? JSON.parse(defined) : defined
  } catch {
    return undefined
  }
}

/** One line of code that turns the `define` of each variable that a server file names into its default. */
export const environmentDefaults = ({ define = {} }: Vite.ResolvedConfig, code: string): string => {
  const all: Record<string, unknown> = Object(valueOf(define["process.env"]))
  const words = new Set(code.includes("process.env") ? code.match(/\b[A-Z][A-Z\d_]+\b|(?<=process\.env\.)\w+/g) : [])
  return [...words].filter((name) => name !== "NODE_ENV").map((name) => {
    const value = valueOf(define[`process.env.${name}`]) ?? all[name]
    return typeof value === "string" || typeof value === "number" || value === true
      ? `globalThis.process.env.${name} ??= ${JSON.stringify(value)};`
      : ""
  }).join("")
}
