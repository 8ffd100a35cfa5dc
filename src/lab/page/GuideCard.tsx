/** The text of the current step, and the buttons that move through a chapter. */
import { type JSX, useRef } from "react"
import { chapters } from "./Address.ts"
import { Button } from "./controls.tsx"
import type { Guide } from "./Guide.ts"

export const GuideCard = ({ guide }: { readonly guide: Guide }): JSX.Element => {
  const card = useRef<HTMLElement>(null)
  const { chapter, current, player, step } = guide
  const [{ length }, following] = [chapter!.steps, chapters[chapters.indexOf(chapter!) + 1]]
  const go = (to: number) => () => {
    guide.go(to)
    // In a single column, this brings the states and the diagram below the card into view.
    if (getComputedStyle(card.current!.parentElement!).display === "contents") card.current!.scrollIntoView()
  }
  if (step === null || current === undefined) {
    return (
      <section ref={card} className="guide">
        <Button className="strong" onPress={go(0)}>Start the chapter</Button>
        <p className="quiet">The lab shows the moment from your link.</p>
      </section>
    )
  }
  return (
    <section ref={card} className="guide" aria-label="Guided steps">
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
      <div aria-live="polite">
        <h2>{current.title}</h2>
        <div key={step} className="prose" dangerouslySetInnerHTML={{ __html: current.html }} />
      </div>
    </section>
  )
}
