/** The page layout: the tutorial chapter, the cluster, and a sidebar with the nodes' states, the controls and the event list. */
import { type CSSProperties, type JSX, memo, type MouseEvent, useMemo, useSyncExternalStore } from "react"
import type { Entry } from "../../../protocol/Trace.ts"
import { palettes } from "../../diagram/Palette.ts"
import { Story } from "../../diagram/Story.tsx"
import type { Chapter } from "../Links.ts"
import { heightFor, marksOf } from "../Marks.ts"
import * as Address from "./Address.ts"
import { Button } from "./controls.tsx"
import { Files } from "./Files.tsx"
import type { Guide } from "./Guide.ts"
import { GuideCard } from "./GuideCard.tsx"
import { tickMs, type WithPlayer } from "./Player.ts"
import { FaultPanel, ScenarioForm } from "./Sidebar.tsx"
import { Stage } from "./Stage.tsx"
import { States } from "./States.tsx"
import { useStepInView } from "./useStepInView.ts"

const ChapterText = memo(({ chapter, player }: WithPlayer & { readonly chapter: Chapter }): JSX.Element => {
  const next = Address.chapters[Address.chapters.indexOf(chapter) + 1]
  const run = ({ target }: MouseEvent) => {
    const { scenario } = (target as HTMLElement).dataset
    if (scenario && player.open(decodeURIComponent(scenario))) {
      document.querySelector(".stage")!.scrollIntoView({ block: "nearest" })
    }
  }
  return (
    <article className="prose" onClick={run}>
      <div dangerouslySetInnerHTML={{ __html: chapter.html }} />
      {next && <a className="next" href={`#chapter=${next.name}`}>Next: {next.title}</a>}
    </article>
  )
})

/** The height that the diagram needs for the current step. Undefined unless the step points at marks in it. */
const useHeightFor = ({ current, isInLesson, player: { scenario, tape }, subject }: Guide) => {
  const nowMs = isInLesson ? tape.steps[current!.index] : undefined
  return useMemo(() => {
    if (subject === undefined || nowMs === undefined) return undefined
    const outlook = { nowMs, show: scenario.show, zoom: scenario.zoom, marked: [] }
    const marks = marksOf(subject, tape, outlook)
    if (marks.length === 0) return undefined
    return (width: number) => heightFor(marks, tape, outlook, { width, palette: palettes.light })
  }, [nowMs, scenario, subject, tape])
}

export const Lab = ({ guide }: { readonly guide: Guide }): JSX.Element => {
  const { player } = guide
  useSyncExternalStore(player.subscribe, () => player.version)
  const { chapter } = guide
  const neededHeight = useHeightFor(guide)
  useStepInView(guide)
  const { outlook, tape: { recording } } = player
  const hasControls = player.hasControls || !guide.isInLesson
  const headlines = recording.story.filter(({ atMs, kind, role }) =>
    atMs <= outlook.nowMs && (role === "host" || kind === "fault" || kind === "broken")
  )
  const reveal = (entry: Entry | undefined) => {
    player.pick(entry)
    if (entry) player.travel(Math.min(outlook.nowMs, (entry.endMs ?? entry.atMs) + tickMs / 4))
  }
  const run = (text: string) => {
    guide.run(text)
    if (guide.isInLesson) Address.remember(guide)
  }
  return (
    <>
      <header className="top row">
        <h1>
          hostless <span>lab</span>
        </h1>
        <select
          aria-label="Chapter"
          value={chapter?.name ?? ""}
          onChange={({ target }) => location.hash = `chapter=${target.value}`}
        >
          <option value="">Free play</option>
          {Address.chapters.map(({ name, title }) => <option key={name} value={name}>{title}</option>)}
        </select>
        {!chapter && (
          <p className="quiet">
            Real hostless nodes, running in your browser. <a href="#chapter=README">Start the tutorial</a>
          </p>
        )}
        <Files guide={guide} />
      </header>
      <main
        className={hasControls ? undefined : "guided"}
        data-subject={guide.subject?.parts.join(" ")}
        style={{ "--lanes": recording.lanesAt(outlook.nowMs).length } as CSSProperties}
      >
        {chapter && (
          <div key={chapter.name} className="reading" tabIndex={0}>
            <header className="prose" dangerouslySetInnerHTML={{ __html: chapter.heading }} />
            {chapter.steps.length > 0 && <GuideCard guide={guide} />}
            <ChapterText chapter={chapter} player={player} />
          </div>
        )}
        <Stage player={player} hasControls={hasControls} heightFor={neededHeight} />
        <div className="beside">
          {player.isFile && <Button onPress={() => Address.follow(guide)}>Back to the simulation</Button>}
          {hasControls && !player.isFile && <FaultPanel player={player} />}
          {!player.isFile && <States player={player} />}
          <Story recording={recording} outlook={outlook} onPick={reveal} />
          {hasControls && !player.isFile && <ScenarioForm player={player} onRun={run} />}
        </div>
        <p className="notice" role="alert">
          {player.notice && (
            <>
              {player.notice}
              <Button onPress={() => player.set({ notice: "" })}>Close</Button>
            </>
          )}
        </p>
        <p className="only-heard" role="status">{headlines.slice(-2).map(({ detail }) => detail).join(" ")}</p>
      </main>
    </>
  )
}
