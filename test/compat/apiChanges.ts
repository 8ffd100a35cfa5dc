/** Compares the exports of declaration files. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { programOf, type Ts, ts } from "./compiler.ts"
import { TypeChanges } from "./typeChanges.ts"

/** Every export of a module by its path, including the members of namespaces. */
const exportsOf = (checker: Ts.TypeChecker, module: Ts.Symbol, prefix = ""): ReadonlyArray<[string, Ts.Symbol]> =>
  // At the top level of a declaration file, TypeScript counts every declaration as exported.
  checker.getExportsOfModule(module).filter(({ name }) => prefix !== "" || name.startsWith("hostless")).flatMap(
    (exported) => {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
      const path = prefix + exported.name.replaceAll("$", "/")
      return symbol.flags & ts.SymbolFlags.Module ? exportsOf(checker, symbol, `${path}.`) : [[path, symbol]]
    }
  )

const changesOf = (checker: Ts.TypeChecker, old: Ts.Symbol, now: Ts.Symbol): ReadonlyArray<string> => {
  const [before, after] = [exportsOf(checker, old), new Map(exportsOf(checker, now))]
  const meanings = [
    [ts.SymbolFlags.Value, (symbol: Ts.Symbol) => checker.getTypeOfSymbol(symbol)],
    [ts.SymbolFlags.Type, (symbol: Ts.Symbol) => checker.getDeclaredTypeOfSymbol(symbol)]
  ] as const
  // Most exports have several paths. The last is the most specific.
  const paths = new Map(before.map(([path, symbol]) => [symbol, path]))
  const declared = (symbol: Ts.Symbol | undefined) => symbol && checker.getDeclaredTypeOfSymbol(symbol)
  const names = new Map([...paths].map(([symbol, path]) => [declared(symbol), path]))
  const changes = new TypeChanges(checker, (oldType, newType) => {
    const path = oldType.flags & ts.TypeFlags.StructuredType ? names.get(oldType) : undefined
    return path !== undefined && declared(after.get(path)) === newType ? path : undefined
  })
  const found = before.flatMap(([path, symbol]) =>
    meanings.flatMap(([meaning, typeOf]) => {
      if (!(symbol.flags & meaning)) return []
      const current = after.get(path)
      return current === undefined || !(current.flags & meaning)
        ? [`${path}: no longer exported`]
        : changes.between(typeOf(symbol), typeOf(current), "out", paths.get(symbol)!)
    })
  )
  return [...new Set(found)].sort()
}

/** For each of the `older` declarations, the changes in `current` that can break a program written against it. */
export const breakingChanges = (
  older: ReadonlyArray<string>,
  current: string,
  project: string
): ReadonlyArray<ReadonlyArray<string>> => {
  const files = [current, ...older].map((text, index) => {
    const file = join(project, `api${index}.d.ts`)
    writeFileSync(file, text)
    return file
  })
  const program = programOf(files, project)
  const checker = program.getTypeChecker()
  const [now, ...modules] = files.map((file) => {
    const source = program.getSourceFile(file)!
    // Without its import, a type becomes `any`, which is compatible with everything.
    for (const { moduleSpecifier } of source.statements.filter(ts.isImportDeclaration)) {
      if (!checker.getSymbolAtLocation(moduleSpecifier)) throw new Error(`Cannot find ${moduleSpecifier.getText()}.`)
    }
    return checker.getSymbolAtLocation(source)!
  })
  return modules.map((old) => changesOf(checker, old, now!))
}
