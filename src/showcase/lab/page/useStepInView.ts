/** On a small screen, scrolls to a guided step's text and to whatever that text names. */
import { useEffect } from "react"
import { Diagram } from "../../diagram/Diagram.ts"
import { palettes } from "../../diagram/Palette.ts"
import type { Guide } from "./Guide.ts"

/** The space that is kept below the lowest mark, in pixels. */
const margin = 14

/** The position in the window where each quote first appears. The nodes' states count before the diagram. */
const positionsOf = (quotes: ReadonlyArray<string>, { player }: Guide): ReadonlyArray<number> => {
  const lines = Array.from(document.querySelectorAll<HTMLElement>(".states p, .states .commit"))
  const { height, top, width } = document.querySelectorAll(".diagram canvas")[player.side]!.getBoundingClientRect()
  const diagram = new Diagram(player.tape.recording, player.outlook, { width, height, palette: palettes.light })
  return quotes.map((quote) => {
    const line = lines.find(({ innerText }) => innerText.includes(quote))
    return line?.getBoundingClientRect().bottom ?? top + (diagram.yOf(quote) ?? 0)
  })
}

export const useStepInView = (guide: Guide): void => {
  const { current, player, step } = guide
  const isShown = guide.isOnStep && player.goal === null
  useEffect(() => {
    const reading = document.querySelector(".reading")
    if (!isShown || current === undefined || reading === null || getComputedStyle(reading).display !== "contents") {
      return
    }
    // The parts find their heights over several frames, and the text grows when the reader opens an answer.
    const observer = new ResizeObserver(() => {
      // The card is sticky, so the heading above it gives its position. A reader who has just come sees the heading.
      const toCard = step === 0 && scrollY === 0 ? 0 : reading.firstElementChild!.getBoundingClientRect().bottom + 4
      scrollBy(0, Math.max(toCard, ...positionsOf(current.quotes, guide).map((y) => y + margin - innerHeight)))
    })
    for (const part of document.querySelectorAll(".guide, .stage, .states")) observer.observe(part)
    return () => observer.disconnect()
  }, [guide, current, step, isShown])
}
