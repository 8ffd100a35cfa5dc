/** Rolls up everything that a package exports into one declaration file, with API Extractor. */
import { Extractor, ExtractorConfig } from "@microsoft/api-extractor"
import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { compilerOptions, programOf, type Ts, ts } from "./compiler.ts"
import { entryPointsOf, filesIn } from "./project.ts"

/** API Extractor fails on an interface that has a member and a type parameter of the same name, as `Game<State>` does. */
const withDistinctTypeParameters = (text: string): string => {
  const ends: Array<number> = []
  const file = ts.createSourceFile("module.d.ts", text, ts.ScriptTarget.Latest, true)
  for (const declaration of file.statements.filter(ts.isInterfaceDeclaration)) {
    const members = new Set(declaration.members.map(({ name }) => name?.getText()))
    const clashing = declaration.typeParameters?.map(({ name }) => name.text).filter((name) => members.has(name)) ?? []
    const visit = (node: Ts.Node): void => {
      const name = ts.isTypeReferenceNode(node) ? node.typeName : ts.isTypeParameterDeclaration(node) ? node.name : null
      if (name !== null && clashing.includes(name.getText())) ends.push(name.end)
      node.forEachChild(visit)
    }
    visit(declaration)
  }
  return [0, ...ends].map((start, index) => text.slice(start, ends[index])).join("Type")
}

const isPrivate = (member: Ts.ClassElement): boolean =>
  (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.Private) !== 0 && !ts.isConstructorDeclaration(member)

/** Removes comments and private members, which are not part of the API. */
const withoutInternals = (text: string): string => {
  const file = ts.createSourceFile("api.d.ts", text, ts.ScriptTarget.Latest, true)
  const statements = file.statements.map((node) =>
    ts.isClassDeclaration(node)
      ? ts.factory.updateClassDeclaration(
        node,
        node.modifiers,
        node.name,
        node.typeParameters,
        node.heritageClauses,
        node.members.filter((member) => !isPrivate(member))
      )
      : node
  )
  return ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed })
    .printFile(ts.factory.updateSourceFile(file, statements))
    .replace(/^(?: {4})+/gm, (indent) => " ".repeat(indent.length / 4))
}

/**
 * The declarations of the built checkout at `root`, produced in the scratch directory `project`. The import path
 * `hostless/core` becomes the namespace `hostless$core`.
 */
export const declarationsOf = (root: string, project: string): string => {
  for (const path of filesIn(join(root, "dist")).filter((name) => name.endsWith(".d.ts"))) {
    const copy = join(project, "dist", path)
    mkdirSync(dirname(copy), { recursive: true })
    writeFileSync(copy, withDistinctTypeParameters(readFileSync(join(root, "dist", path), "utf8")))
  }
  const [entry, rollup, manifest] = ["entry.d.ts", "api.d.ts", "package.json"].map((name) => join(project, name))
  writeFileSync(manifest!, `{ "name": "report", "type": "module" }\n`)
  writeFileSync(
    entry!,
    entryPointsOf(root).map(([specifier, file]) => {
      const name = specifier.replaceAll("/", "$")
      return `import * as ${name} from "${file}"\nexport { ${name} }\n`
    }).join("")
  )
  const config = ExtractorConfig.prepare({
    configObjectFullPath: undefined,
    packageJsonFullPath: manifest,
    configObject: {
      projectFolder: project,
      mainEntryPointFilePath: entry!,
      compiler: { overrideTsconfig: { compilerOptions, files: [entry] } },
      dtsRollup: { enabled: true, untrimmedFilePath: rollup! },
      tsdocMetadata: { enabled: false }
    }
  })
  const errors: Array<string> = []
  const { succeeded } = Extractor.invoke(config, {
    localBuild: true,
    compilerState: { program: programOf([entry!], project) },
    messageCallback: (message) => {
      message.handled = true
      if (message.logLevel === "error") errors.push(message.formatMessageWithLocation(project))
    }
  })
  if (!succeeded) throw new Error(`API Extractor failed:\n${errors.join("\n")}`)
  return withoutInternals(readFileSync(rollup!, "utf8"))
}
