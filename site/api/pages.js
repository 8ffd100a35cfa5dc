/** The API reference: a page for each of the package's entry points, read from the declarations that it ships. */
import { readFileSync } from "node:fs"
import { basename, join, relative } from "node:path"
import ts from "typescript"
import { moduleOf } from "../../scripts/entryPoints.js"
import { filesBelow } from "../../scripts/filesBelow.js"
import { root } from "../documents.js"
import { described, proseOf } from "./declaration.js"
import { essentials } from "./essentials.js"

const dist = join(root, "dist")

/** Read from the source: the compiler drops a file's header comment along with an unused first import. @param {ts.SourceFile} file */
const headOf = (file) => {
  const source = readFileSync(join(root, "src", relative(dist, file.fileName).replace(".d.ts", ".ts")), "utf8")
  return proseOf(/^\/\*\*[^]*?\*\//.exec(source)?.[0] ?? "")
}

/** Effect's own manual describes what is re-exported from it. @param {ts.Symbol} symbol */
const isOwn = ({ declarations = [] }) =>
  !declarations.some((node) =>
    ts.isExportSpecifier(node) && node.parent.parent.moduleSpecifier?.getText() === `"effect"`
  )

/** @param {ts.TypeChecker} checker @param {ts.SourceFile} file */
const exportsOf = (checker, file) => {
  const module = checker.getSymbolAtLocation(file)
  return (module === undefined ? [] : checker.getExportsOfModule(module)).filter(isOwn).map((symbol) => {
    const nodes = (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol).declarations
    if (nodes === undefined) throw new Error(`${file.fileName} exports ${symbol.name}, which dist does not declare.`)
    return { name: symbol.name, nodes }
  }).sort((a, b) => a.nodes[0].pos - b.nodes[0].pos)
}

/** A name's own section, or one for each member if it is a namespace. @param {ts.TypeChecker} checker @param {ReturnType<typeof exportsOf>[number]} exported */
const entriesOf = (checker, { name, nodes }) =>
  ts.isSourceFile(nodes[0])
    ? exportsOf(checker, nodes[0]).map((each) => `### ${name}.${each.name}\n\n${described(each.nodes)}`)
    : [`### ${name}\n\n${described(nodes)}`]

/** A section for each module that an entry point exports, whole or in part. @param {ts.TypeChecker} checker @param {ts.SourceFile} entry */
const sectionsOf = (checker, entry) => {
  /** @type {Map<ts.SourceFile, Array<string>>} */
  const sections = new Map()
  for (const { name, nodes } of exportsOf(checker, entry)) {
    const file = nodes[0].getSourceFile()
    const isWhole = nodes[0] === file
    const title = isWhole || file === entry && file.fileName.endsWith("/index.d.ts")
      ? name
      : basename(file.fileName, ".d.ts")
    sections.set(file, [
      ...sections.get(file) ?? [`## ${title}`, file === entry ? "" : headOf(file)],
      ...entriesOf(checker, { name, nodes })
    ])
  }
  return [...sections.values()].map((parts) => parts.join("\n\n")).sort((a, b) => a.localeCompare(b, "en"))
}

/** The table of essential names, and their sections. @param {ts.TypeChecker} checker @param {ReadonlyArray<{ name: string, entry: ts.SourceFile }>} pages */
const essentialsOf = (checker, pages) => {
  const table = essentials.map(([entry, name, purpose]) =>
    `| [\`${name}\`](#${name.toLowerCase()}) | \`hostless/${entry}\` | ${purpose} |`
  )
  const sections = essentials.flatMap(([from, name]) => {
    const page = pages.find((one) => one.name === from)
    const exported = page && exportsOf(checker, page.entry).find((one) => one.name === name)
    if (exported === undefined) throw new Error(`hostless/${from} does not export ${name}: see site/api/essentials.js.`)
    const [node] = exported.nodes
    const entries = entriesOf(checker, exported)
    return ts.isSourceFile(node) ? [`### ${name}`, headOf(node), ...entries.map((text) => `#${text}`)] : entries
  })
  return [["| Name | Import from | Use it to |", "| --- | --- | --- |", ...table].join("\n"), ...sections]
}

/** @returns {Array<{ name: string, markdown: string }>} */
export const apiPages = () => {
  const files = filesBelow(dist, ".").filter((path) => path.endsWith(".d.ts")).map((path) => join(dist, path))
  // Only names are followed and no type is computed, so the declarations of Effect need not be read.
  const program = ts.createProgram(files, { module: ts.ModuleKind.NodeNext, noResolve: true, noLib: true, types: [] })
  const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))
  const pages = Object.keys(exports).filter((path) => /^\.\/[\w-]+$/.test(path)).map((path) => {
    const name = basename(path)
    const entry = program.getSourceFile(join(root, moduleOf(exports[path]).replace(/\.js$/, ".d.ts")))
    if (entry === undefined) throw new Error(`hostless/${name} has no declarations: run "npm run build" first.`)
    const head = headOf(entry)
    return {
      name,
      entry,
      head,
      markdown: [`# hostless/${name}`, head, ...sectionsOf(program.getTypeChecker(), entry)].join("\n\n")
    }
  })
  const index = [
    "# API reference",
    "Most games need only the names below. Everything else is under [Advanced](#advanced). A long type is cut at `…`; " +
    "your editor shows all of it.",
    "## Essentials",
    ...essentialsOf(program.getTypeChecker(), pages),
    "## Advanced",
    "These pages list every export. You need them to embed a node, replace one of its parts or write a transport.",
    ...pages.map(({ head, name }) => `- [\`hostless/${name}\`](${name}.md)  \n  ${head.split("\n\n")[0]}`)
  ]
  return [{ name: "index", markdown: index.join("\n\n") }, ...pages]
}
