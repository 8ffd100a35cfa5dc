/** The page layout: the tutorial chapter, the cluster, and a sidebar with the controls and the event list. */
import { type JSX, memo, type MouseEvent, useSyncExternalStore } from "react"
import type { Entry } from "../../protocol/Trace.ts"
import { Story } from "../../web/diagram/Story.tsx"
import * as Address from "./Address.ts"
import { Button } from "./controls.tsx"
import { Files } from "./Files.tsx"
import { tickMs, type WithPlayer } from "./Player.ts"
import { FaultPanel, ScenarioForm } from "./Sidebar.tsx"
import { Stage } from "./Stage.tsx"

const ChapterText = memo(({ chapter, player }: WithPlayer & { readonly chapter: Address.Chapter }): JSX.Element => {
  const next = Address.chapters[Address.chapters.indexOf(chapter) + 1]
  const run = ({ target }: MouseEvent) => {
    const { scenario } = (target as HTMLElement).dataset
    if (scenario && player.open(decodeURIComponent(scenario))) {
      document.querySelector(".stage")!.scrollIntoView({ block: "nearest" })
    }
  }
  return (
    <article tabIndex={0} onClick={run}>
      <div dangerouslySetInnerHTML={{ __html: chapter.html }} />
      {next && <a className="next" href={`#chapter=${next.name}`}>Next: {next.title}</a>}
    </article>
  )
})

export const Lab = ({ player }: WithPlayer): JSX.Element => {
  useSyncExternalStore(player.subscribe, () => player.version)
  const [chapter, { outlook, tape: { recording } }] = [Address.chapter(), player]
  const headlines = recording.story.filter(({ atMs, kind, role }) =>
    atMs <= outlook.nowMs && (role === "host" || kind === "fault" || kind === "broken")
  )
  const reveal = (entry: Entry | undefined) => {
    player.pick(entry)
    if (entry) player.travel(Math.min(outlook.nowMs, (entry.endMs ?? entry.atMs) + tickMs / 4))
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
          onChange={({ target }) => location.hash = target.value && `chapter=${target.value}`}
        >
          <option value="">Free play</option>
          {Address.chapters.map(({ name, title }) => <option key={name} value={name}>{title}</option>)}
        </select>
        {!chapter && (
          <p className="quiet">
            Real hostless nodes, running in your browser. <a href="#chapter=README">Start the tutorial</a>
          </p>
        )}
        <Files player={player} />
      </header>
      <main>
        {chapter && <ChapterText key={chapter.name} chapter={chapter} player={player} />}
        <Stage player={player} />
        <div className="beside">
          {player.isFile ? <Button onPress={() => Address.follow(player)}>Back to the simulation</Button> : (
            <>
              <FaultPanel player={player} />
              <ScenarioForm player={player} />
            </>
          )}
          <Story recording={recording} outlook={outlook} onPick={reveal} />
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
