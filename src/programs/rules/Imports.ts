/** Finds a module's imports. The lexer loads on demand, because most commands need none. */
import type { DynamicImport, StaticImport } from "es-module-lexer"

export type Import = StaticImport | (DynamicImport & { readonly specifier: string })

/** The function lists the imports that name one module, and throws at a syntax error. */
export const lexer = async (): Promise<(text: string, name?: string) => ReadonlyArray<Import>> => {
  const { init, parse } = await import("es-module-lexer")
  await init()
  return (text, name) =>
    parse(text, name)[0].filter((one): one is Import => one.specifier != null && !(one.type === "dynamic" && one.glob))
}
