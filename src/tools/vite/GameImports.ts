/** Finds the imports of a game in a page's module that its description can serve, and redirects them. */

/** A node of an ESTree syntax tree. */
// oxlint-disable-next-line typescript/no-explicit-any -- each version of Vite has its own types for it
type Syntax = { readonly type: string; readonly start: number; readonly end: number; readonly [field: string]: any }

/** The members of a game that are the same in its description. Any other use gets the whole game. */
const settings: ReadonlySet<string> = new Set(["name", "version", "tickRate", "seats", "ordering", "lifetime"])

/** A module that imports one of these may hand the game to something that runs its rules. */
const runsRules = /^hostless\/(?!(?:client|react|games|boardgame|scene|protocol)$)/

const nameOf = (node: Syntax): string => node["name"] ?? node["value"]

/** The identifiers that are used for more than an option `game` or one of its settings. It ignores scopes, and so errs safely. */
const usedAsRules = (program: object): ReadonlySet<string> => {
  const names = new Set<string>()
  const visit = (value: unknown): void => {
    if (typeof value !== "object" || value === null) return
    const node = value as Syntax
    if (node.type === "Identifier") return void names.add(node["name"])
    if (node.type === "ImportDeclaration") return
    if (node.type === "Property" && !node["computed"]) {
      if (nameOf(node["key"]) !== "game" || node["value"].type !== "Identifier") visit(node["value"])
    } else if (node.type === "MemberExpression" && !node["computed"]) {
      if (!settings.has(node["property"].name) || node["object"].type !== "Identifier") visit(node["object"])
    } else Object.values(node).forEach(visit)
  }
  visit(program)
  return names
}

/**
 * Returns the module's new code, or null if it stays as it is. Every other statement keeps its position, so the source map
 * remains valid. `descriptionOf` gives the module that stands for an export of the game's file.
 */
export const redirect = async (
  code: string,
  program: { readonly body: ReadonlyArray<object> },
  isGameFile: (specifier: string) => Promise<boolean>,
  descriptionOf: (name: string) => string
): Promise<string | null> => {
  const imports = (program.body as ReadonlyArray<Syntax>).filter(({ type }) => type === "ImportDeclaration")
  if (imports.some(({ source }) => runsRules.test(source.value))) return null
  let used: ReadonlySet<string> | undefined
  let result = code
  for (const { end, source, specifiers, start } of imports) {
    if (specifiers.length === 0 || !await isGameFile(source.value)) continue
    used ??= usedAsRules(program)
    const needsFile = ({ local, type }: Syntax): boolean => type === "ImportNamespaceSpecifier" || used!.has(local.name)
    // The file is loaded for one of its exports anyway, so a description would only add to the page.
    if (specifiers.some(needsFile)) continue
    const redirected = specifiers.map(({ imported, local }: Syntax) =>
      `\nimport ${local.name} from ${JSON.stringify(descriptionOf(imported ? nameOf(imported) : "default"))};`
    )
    const blank = `;${code.slice(start + 1, end).replace(/[^\n]/g, " ")}`
    result = result.slice(0, start) + blank + result.slice(end) + redirected.join("")
  }
  return result === code ? null : result
}
