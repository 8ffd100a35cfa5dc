/** Reads a page as a browser would, and edits it in place, so that the rest of its text stays as it was written. */
import { type DefaultTreeAdapterTypes as Tree, html as names, parse } from "parse5"

export type Element = Tree.Element
export type Selector = (element: Element) => boolean

/** As UTF-8 and Latin-1 decode it. */
const byteOrderMark = /^(?:\ufeff|\xef\xbb\xbf)/

/** The parser would take a byte order mark for the start of the body. */
const documentOf = (html: string): Tree.Document =>
  parse(html.replace(byteOrderMark, (mark) => " ".repeat(mark.length)), { sourceCodeLocationInfo: true })

const childrenOf = (parent: Tree.ParentNode): ReadonlyArray<Element> =>
  parent.childNodes.filter((node) => "tagName" in node)

/** Leaves out SVG, which has titles of its own. */
const descendantsOf = (parent: Tree.ParentNode): ReadonlyArray<Element> =>
  childrenOf(parent).filter(({ namespaceURI }) => namespaceURI === names.NS.HTML)
    .flatMap((child) => [child, ...descendantsOf(child)])

/** The page's HTML elements, in document order. */
export const elementsOf = (html: string): ReadonlyArray<Element> => descendantsOf(documentOf(html))

export const attributeOf = (element: Element, name: string): string | undefined =>
  element.attrs.find((attribute) => attribute.name === name)?.value

/** The element's own text, with whitespace collapsed as in `document.title`. */
export const textOf = (element: Element): string =>
  element.childNodes.map((node) => "value" in node ? node.value : "").join("").replace(/[\t\n\f\r ]+/g, " ").trim()

/** Escapes text or a quoted attribute. The result is ASCII, so it also suits a page that declares no charset. */
export const escaped = (text: string): string =>
  text.replace(/[&<>"\xa0-\u{10ffff}]/gu, (character) => `&#${character.codePointAt(0)};`)

/** Removes the elements that match any selector. They must not contain each other. */
export const without = (html: string, ...selectors: ReadonlyArray<Selector>): string =>
  elementsOf(html).filter((element) => selectors.some((matches) => matches(element)))
    .flatMap(({ sourceCodeLocation }) => sourceCodeLocation ?? [])
    .sort((a, b) => b.startOffset - a.startOffset)
    .reduce((text, { endOffset, startOffset }) => text.slice(0, startOffset) + text.slice(endOffset), html)

/** The offsets at which the head's content starts and ends. Every page has a head, even if it omits the tags. */
export const headOf = (html: string): { readonly start: number; readonly end: number } => {
  const document = documentOf(html)
  const root = childrenOf(document)[0]!
  const head = childrenOf(root)[0]!
  const doctype = document.childNodes.find(({ nodeName }) => nodeName === "#documentType")
  const before = head.sourceCodeLocation?.startTag ?? root.sourceCodeLocation?.startTag ?? doctype?.sourceCodeLocation
  const start = before?.endOffset ?? byteOrderMark.exec(html)?.[0].length ?? 0
  const end = head.sourceCodeLocation?.endTag?.startOffset ?? childrenOf(head).at(-1)?.sourceCodeLocation?.endOffset
  return { start, end: end ?? start }
}

/** Adds tags to the head. Many at its start would push the charset out of the part in which browsers look for it. */
export const withHeadTags = (html: string, place: "start" | "end", tags: string): string => {
  const at = headOf(html)[place]
  return html.slice(0, at) + tags + html.slice(at)
}
