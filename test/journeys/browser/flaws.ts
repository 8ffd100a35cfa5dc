/** Finds layout faults in a page's text. */

export interface Flaw {
  readonly text: string
  readonly what: string
}

/** Runs in the page. Reports text that is clipped, off the page or overlapping, and words that break across lines. */
export const flaws = (): ReadonlyArray<Flaw> => {
  const found: Array<Flaw> = []
  const texts: Array<{ readonly element: Element; readonly text: string; readonly box: DOMRect }> = []
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  const told = (text: string): string => text.length > 40 ? `${text.slice(0, 40)}…` : text
  const isSeen = (element: Element, { height, width, x, y }: DOMRect): boolean => {
    const top = document.elementFromPoint(x + width / 2, y + height / 2)
    return top !== null && (element.contains(top) || top.contains(element))
  }
  const scrolls = (element: Element | null): boolean =>
    element !== null && (/auto|scroll/.test(getComputedStyle(element).overflow) || scrolls(element.parentElement))
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const element = node.parentElement!
    const text = node.textContent!.trim()
    const style = getComputedStyle(element)
    if (
      text === "" || !element.checkVisibility() || style.visibility === "hidden" || style.opacity === "0" ||
      element.closest(".only-heard") !== null
    ) {
      continue
    }
    const range = document.createRange()
    range.selectNodeContents(node)
    const box = range.getBoundingClientRect()
    const own = element.getBoundingClientRect()
    if (box.width < 2 || box.height < 2 || !isSeen(element, own)) continue
    const isShortened = style.textOverflow === "ellipsis" && style.overflow !== "visible"
    const clips = style.overflow !== "visible" && !isShortened && !scrolls(element)
    if (clips && (box.width > own.width + 1 || box.height > own.height + 2)) {
      found.push({ text: told(text), what: "is cut" })
    }
    if (!scrolls(element) && (box.left < -1 || (!isShortened && box.right > innerWidth + 1))) {
      found.push({ text: told(text), what: "goes beyond the page's edge" })
    }
    for (const { 0: word, index } of node.textContent!.matchAll(/[\p{L}\p{N}]+/gu)) {
      range.setStart(node, index)
      range.setEnd(node, index + word.length)
      if (new Set([...range.getClientRects()].map(({ top }) => Math.round(top))).size > 1) {
        found.push({ text: told(word), what: "goes on in the next line" })
      }
    }
    texts.push({ element, text, box: isShortened ? own : box })
  }
  for (const [i, a] of texts.entries()) {
    for (const b of texts.slice(i + 1)) {
      if (a.element.contains(b.element) || b.element.contains(a.element)) continue
      const across = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left)
      const down = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top)
      if (across > 3 && down > 4) found.push({ text: told(a.text), what: `lies over “${told(b.text)}”` })
    }
  }
  return found
}
