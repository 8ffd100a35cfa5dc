/** The marks in the diagram that a guided step points at, and the height at which the diagram shows them all. */
import { Diagram, type Sheet } from "../diagram/Diagram.ts"
import type { Outlook } from "../diagram/Labels.ts"
import { cardsAt } from "./Cards.ts"
import type { Subject } from "./Links.ts"
import type { Tape } from "./Tape.ts"

const heights = Array.from({ length: 26 }, (_, at) => 160 + 20 * at)

/** The quotes that are not found in the nodes' states. Those count only if they are part of the subject. */
export const marksOf = ({ parts, quotes }: Subject, tape: Tape, { nowMs, show }: Outlook): ReadonlyArray<string> => {
  if (!parts.includes("states")) return quotes
  const texts = cardsAt(tape, nowMs, show.includes("input"))
    .flatMap(({ commit, facts, progress, role, timer }) => [role, facts, timer?.text ?? "", commit, progress])
  return quotes.filter((quote) => !texts.some((text) => text.includes(quote)))
}

/** In pixels. Null if no reasonable height is enough. */
export const heightFor = (
  marks: ReadonlyArray<string>,
  { recording }: Tape,
  outlook: Outlook,
  sheet: Omit<Sheet, "height">
): number | null =>
  heights.find((height) => {
    const diagram = new Diagram(recording, outlook, { ...sheet, height })
    return marks.every((mark) => diagram.yOf(mark) !== null)
  }) ?? null
