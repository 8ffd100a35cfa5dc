/** TypeScript 7 has no stable compiler API, so the checks use the TypeScript 6 that API Extractor brings along. */
import { createRequire } from "node:module"
import type Ts from "../../node_modules/@microsoft/api-extractor/node_modules/typescript/lib/typescript.js"

const require = createRequire(import.meta.url)

export const ts: typeof Ts = createRequire(require.resolve("@microsoft/api-extractor"))("typescript")

export type { Ts }

export const compilerOptions = {
  target: "ES2022",
  lib: ["ES2023", "DOM"],
  module: "NodeNext",
  strict: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: true,
  types: ["node"]
}

const parsed = new Map<string, Ts.SourceFile | undefined>()

/** Most of the time goes into parsing the declarations of dependencies, so programs share them and skip their comments. */
export const programOf = (files: ReadonlyArray<string>, project: string): Ts.Program => {
  const { options } = ts.convertCompilerOptionsFromJson(compilerOptions, project)
  const host = ts.createCompilerHost(options)
  return ts.createProgram(files, options, {
    ...host,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    getSourceFile: (name, ...rest) => {
      if (!parsed.has(name)) parsed.set(name, host.getSourceFile(name, ...rest))
      return parsed.get(name)
    }
  })
}
