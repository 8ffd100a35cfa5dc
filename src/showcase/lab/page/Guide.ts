/** The reader's place in the tutorial: the chapter, and the guided step within it. */
import type { Chapter, Step } from "../Links.ts"
import type { Player } from "./Player.ts"

export class Guide {
  chapter: Chapter | undefined
  /** The position among the chapter's steps, or null if the reader came by a link to another moment. */
  step: number | null = null

  constructor(readonly player: Player) {}

  get current(): Step | undefined {
    return this.step === null ? undefined : this.chapter?.steps[this.step]
  }

  /** Whether the lab shows the current step, rather than something that the reader has moved on to. */
  get isOnStep(): boolean {
    const { current, player: { isFile, outlook, tape, text } } = this
    return !isFile && current?.scenario === text && outlook.nowMs === tape.steps[current.index]
  }

  enter(chapter: Chapter | undefined): void {
    this.chapter = chapter
    this.step = null
  }

  /** Shows a step. It discards any faults that the reader has added. */
  go(step: number): void {
    const { player } = this
    const { index, scenario } = this.chapter!.steps[step]!
    const isOpen = this.step !== null && !player.isFile && player.text === scenario
    const isNext = isOpen && step === this.step! + 1
    this.step = step
    if (!isOpen) player.open(scenario)
    player.toStep(index, isNext)
  }
}
