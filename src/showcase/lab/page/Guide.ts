/** The reader's place in the tutorial: the chapter, and the guided step within it. */
import type { Chapter, Step, Subject } from "../Links.ts"
import { differsOnlyInSeed } from "../Scenario.ts"
import type { Player } from "./Player.ts"

export class Guide {
  chapter: Chapter | undefined
  /** The position among the chapter's steps, or null if the reader came by a link to another moment. */
  step: number | null = null
  /** The scenario that the current lesson runs. It has the reader's seed, if they have chosen one. */
  scenario = ""
  isAnswerOpen = false

  constructor(readonly player: Player) {}

  get current(): Step | undefined {
    return this.step === null ? undefined : this.chapter?.steps[this.step]
  }

  get subject(): Subject | undefined {
    return this.current?.subjects.at(this.isAnswerOpen ? -1 : 0)
  }

  /** Whether the lab runs the current lesson, without any faults of the reader's. */
  get isInLesson(): boolean {
    return this.current !== undefined && !this.player.isFile && this.player.text === this.scenario
  }

  /** Whether the lab shows the current step's moment, or is on its way there. */
  get isOnStep(): boolean {
    const { goal, outlook, tape } = this.player
    if (!this.isInLesson) return false
    const { index } = this.current!
    return goal === null ? outlook.nowMs === tape.steps[index] : goal.step === index || goal.atMs === tape.steps[index]
  }

  enter(chapter: Chapter | undefined): void {
    this.chapter = chapter
    this.step = null
    this.scenario = ""
  }

  /** Shows a step. It keeps the seed of `wanted` within a lesson, and discards any faults that the reader has added. */
  go(step: number, wanted: string = this.scenario): void {
    const { player } = this
    const { index, scenario: written } = this.chapter!.steps[step]!
    const scenario = differsOnlyInSeed(wanted, written) ? wanted : written
    const isOpen = this.isInLesson && scenario === this.scenario
    const isNext = isOpen && step === this.step! + 1
    this.isAnswerOpen &&= step === this.step
    this.step = step
    this.scenario = scenario
    if (!isOpen) player.open(scenario)
    player.toStep(index, isNext)
  }

  /** Runs a scenario that the reader has edited. With only another seed, the lesson continues at the same step. */
  run(text: string): void {
    const { current, player, step } = this
    if (player.open(text) && current !== undefined && differsOnlyInSeed(player.text, current.scenario)) {
      this.scenario = player.text
      this.go(step!)
    }
  }
}
