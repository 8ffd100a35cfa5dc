/** One declaration as Markdown: its signature, its docstring, its members. */
import ts from "typescript"

/** The types that Effect infers for a schema can fill pages. */
const charactersMax = 500

/** The text of a comment, as Markdown. @param {string} comment */
export const proseOf = (comment) =>
  comment.replace(/^\/\*\*|\*\/$/g, "").replace(/^ *\* ?/gm, "").replace(/\{@link ([^}]+)\}/g, "`$1`").trim()

/** @param {ts.Node} node */
const docstringOf = (node) => proseOf(ts.getJSDocCommentsAndTags(node).findLast(ts.isJSDoc)?.getText() ?? "")

/** @param {string} code */
const shortened = (code) => {
  const plain = code.replace(/import\("[^"]+"\)\.|^export |\bdeclare |\breadonly (?=\w+\??:)/g, "")
    .replace(/;$/, "").replaceAll("    ", "  ").trim()
  return plain.length <= charactersMax ? plain : `${plain.slice(0, charactersMax).replace(/\s+\S*$/, "")} …`
}

/** @param {ts.Node} node */
const codeOf = (node) => node.getText().replace(/\/\*\*[^]*?\*\/\s*/g, "")

/** The documented members of a type, at any depth. They are listed even if the signature is truncated. @param {ts.Node} node @returns {Array<ts.Node>} */
const documentedIn = (node) => {
  /** @type {Array<ts.Node>} */
  const found = []
  node.forEachChild((child) => {
    found.push(...(ts.isTypeElement(child) && docstringOf(child) !== "" ? [child] : []), ...documentedIn(child))
  })
  return found
}

/** For `class A extends Context.Tag(…)` the compiler writes a constant A_base, whose type is more informative. @param {ts.Node} node @param {string} name */
const baseOf = (node, name) => {
  const type = node.getSourceFile().statements.filter(ts.isVariableStatement)
    .flatMap(({ declarationList }) => declarationList.declarations).find((each) => each.name.getText() === name)?.type
  if (type === undefined) return name
  return ts.isConstructorTypeNode(type) && type.getText().includes("YieldableError") ? "TaggedError" : codeOf(type)
}

/** @param {ts.Declaration} node */
const signatureOf = (node) => {
  if (ts.isVariableDeclaration(node)) return `const ${codeOf(node)}`
  if (!ts.isInterfaceDeclaration(node) && !ts.isClassDeclaration(node)) return codeOf(node)
  return node.getSourceFile().text.slice(node.getStart(), node.members.pos - 1)
    .replace(/\w+_base\b/, (name) => baseOf(node, name))
}

/** @param {ts.Declaration} node */
const membersOf = (node) =>
  ts.isInterfaceDeclaration(node) || ts.isClassDeclaration(node)
    ? [...node.members].filter((member) => !/^(?:private |#)/.test(member.getText()))
    : []

/** @param {ts.Node} member */
const itemOf = (member) =>
  `- \`\` ${shortened(codeOf(member).replace(/\s+/g, " "))} \`\`  \n  ${docstringOf(member).replaceAll("\n", "\n  ")}`
    .trimEnd()

/** @param {ReadonlyArray<ts.Declaration>} nodes declarations that share a name, such as a schema and its type */
export const described = (nodes) =>
  [
    ...new Set(nodes.map(docstringOf)),
    ["```ts", ...nodes.map((node) => shortened(signatureOf(node))), "```"].join("\n"),
    [...new Set([...nodes.flatMap(membersOf), ...nodes.flatMap(documentedIn)].map(itemOf))].join("\n")
  ].join("\n\n")
