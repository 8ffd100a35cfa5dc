/** The text of the current step, and the buttons that move through a chapter. */
import type { JSX, SyntheticEvent } from "react"
import { parse, type Scenario } from "../Scenario.ts"
import * as Address from "./Address.ts"
import { chapters } from "./Address.ts"
import { Button } from "./controls.tsx"
import type { Guide } from "./Guide.ts"

interface Props {
  readonly guide: Guide
}

/** Says how the lab differs from what the step's text describes, and leads back to that. */
const Detour = ({ guide }: Props): JSX.Element | null => {
  const { current, isInLesson, isOnStep, player, scenario, step } = guide
  const back = (to: string) => () => {
    guide.go(step!, to)
    Address.remember(guide)
  }
  const { seed } = parse(current!.scenario) as Scenario
  if (!isOnStep) {
    return (
      <p className="detour" role="status">
        {isInLesson ? "You have left this step's moment." : "This is your own run. Back and Next discard it."}
        <Button onPress={back(scenario)}>Return to the step</Button>
      </p>
    )
  }
  return player.scenario.seed === seed ? null : (
    <p className="detour" role="status">
      This is seed {player.scenario.seed}, so details may differ.
      <Button onPress={back(current!.scenario)}>Use seed {seed}</Button>
    </p>
  )
}

export const GuideCard = ({ guide }: Props): JSX.Element => {
  const { chapter, current, player, step } = guide
  const { length } = chapter!.steps
  const following = chapters[chapters.indexOf(chapter!) + 1]
  const go = (to: number) => () => {
    guide.go(to)
    Address.remember(guide)
  }
  // The answer is in injected HTML, where React reports no toggle.
  const noteAnswer = ({ target }: SyntheticEvent) => {
    const answer = (target as Element).closest("summary")?.closest("details")
    if (answer == null) return
    guide.isAnswerOpen = !answer.open
    player.set()
  }
  if (step === null || current === undefined) {
    return (
      <section className="guide">
        <Button className="strong" onPress={go(0)}>Start the chapter</Button>
        <p className="quiet">The lab shows the moment from your link.</p>
      </section>
    )
  }
  return (
    <section className="guide" aria-label="Guided steps">
      <nav className="row">
        <Button shortcut="PageUp" isDisabled={step === 0} onPress={go(step - 1)}>Back</Button>
        <span className="quiet" title={`Step ${step + 1} of ${length}`}>{step + 1}/{length}</span>
        <label>
          <input
            type="checkbox"
            checked={player.hasControls}
            onChange={({ target }) => player.set({ hasControls: target.checked })}
          />All controls
        </label>
        <Button
          className="strong"
          shortcut="PageDown"
          hint={step + 1 < length ? "" : `Go on to ${following!.title}.`}
          onPress={step + 1 < length ? go(step + 1) : () => location.hash = `chapter=${following!.name}`}
        >
          {step + 1 < length ? "Next" : "Finish"}
        </Button>
      </nav>
      <Detour guide={guide} />
      <div aria-live="polite">
        <h2>{current.title}</h2>
        <div key={step} className="prose" onClick={noteAnswer} dangerouslySetInnerHTML={{ __html: current.html }} />
      </div>
    </section>
  )
}
