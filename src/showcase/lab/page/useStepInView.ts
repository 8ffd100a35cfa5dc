/** Scrolls to a guided step's subject. On a small screen, its text stays in view above that. */
import { useEffect } from "react"
import { Diagram } from "../../diagram/Diagram.ts"
import { palettes } from "../../diagram/Palette.ts"
import type { Part, Subject } from "../Links.ts"
import { marksOf } from "../Marks.ts"
import type { Guide } from "./Guide.ts"
import type { Player } from "./Player.ts"

/** The space that is kept below the subject, in pixels. */
const margin = 4
/** From a label's middle to its lower edge. */
const labelDepth = 10

/** The positions in the window down to which each part must be visible: to its quotes, or else to its end. */
const bottomsOf = (subject: Subject, { outlook, side, tape }: Player): ReadonlyArray<number> => {
  const boundsOf = (selector: string): DOMRect => document.querySelectorAll(selector)[side]!.getBoundingClientRect()
  const marks = marksOf(subject, tape, outlook)
  const bottoms: Record<Part, () => ReadonlyArray<number>> = {
    screens: () => [boundsOf(".screens").bottom],
    states: () => [document.querySelector(".states")!.getBoundingClientRect().bottom],
    diagram: () => {
      const { bottom, height, top, width } = boundsOf(".diagram canvas")
      const diagram = new Diagram(tape.recording, outlook, { width, height, palette: palettes.light })
      const ys = marks.map((mark) => top + (diagram.yOf(mark) ?? height))
      const room = innerHeight - document.querySelector(".guide")!.clientHeight - 4 * margin
      // The present is at the diagram's end, which is shown unless that hides a mark.
      return [
        ...ys.map((y) => Math.min(bottom, y + labelDepth)),
        Math.min(bottom, ...ys.map((y) => y + room - labelDepth))
      ]
    }
  }
  return subject.parts.flatMap((part) => bottoms[part]())
}

export const useStepInView = (guide: Guide): void => {
  const { isAnswerOpen, player, step, subject } = guide
  const isShown = guide.isOnStep && player.goal === null
  useEffect(() => {
    if (!isShown || subject === undefined) return
    const reading = document.querySelector(".reading")!
    const card = document.querySelector(".guide")!
    // The parts find their heights over several frames.
    const observer = new ResizeObserver(() => {
      if (getComputedStyle(reading).display !== "contents") return
      card.scrollTo(0, isAnswerOpen ? card.scrollHeight : 0)
      // The card is sticky, so the heading above it gives its position. A reader who has just come sees the heading.
      const toCard = step === 0 && scrollY === 0 ? 0 : reading.firstElementChild!.getBoundingClientRect().bottom + 4
      scrollBy(0, Math.max(toCard, ...bottomsOf(subject, player).map((y) => y + margin - innerHeight)))
    })
    for (const part of document.querySelectorAll(".guide, .stage, .states")) observer.observe(part)
    return () => observer.disconnect()
  }, [isAnswerOpen, isShown, player, step, subject])
}
