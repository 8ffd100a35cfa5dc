/** Redirects a page's imports from the game's file to the modules that stand for its exports. */
import { nameOf, type Program, type Syntax, without } from "./Syntax.ts"

/** The members of a game that are the same in its description. Any other use gets the whole game. */
const settings: ReadonlySet<string> = new Set(["name", "version", "tickRate", "seats", "ordering", "lifetime"])

/** A module that imports one of these may hand the game to something that runs its rules. */
const runsRules = /^hostless\/(?!(?:client|react|games|boardgame|scene|protocol)$)/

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
 * Returns the module's new code, or null if it stays as it is. `standInFor` gives the module that stands for an export of the
 * game's file: its description, or with `isUsed` the value itself.
 */
export const redirect = async (
  code: string,
  program: Program,
  isGameFile: (specifier: string) => Promise<boolean>,
  standInFor: (name: string, isUsed: boolean) => string
): Promise<string | null> => {
  const imports = (program.body as ReadonlyArray<Syntax>).filter(({ type }) => type === "ImportDeclaration")
  if (imports.some(({ source }) => runsRules.test(source.value))) return null
  let used: ReadonlySet<string> | undefined
  let result = code
  for (const statement of imports) {
    const { source, specifiers } = statement
    if (specifiers.length === 0 || !await isGameFile(source.value)) continue
    used ??= usedAsRules(program)
    const needsFile = ({ local, type }: Syntax): boolean =>
      type === "ImportNamespaceSpecifier" || (type === "ImportDefaultSpecifier" && used!.has(local.name))
    if (specifiers.some(needsFile)) continue
    const redirected = specifiers.map(({ imported, local }: Syntax) => {
      const id = standInFor(imported ? nameOf(imported) : "default", used!.has(local.name))
      return `\nimport ${local.name} from ${JSON.stringify(id)};`
    })
    result = without(result, [statement]) + redirected.join("")
  }
  return result === code ? null : result
}
