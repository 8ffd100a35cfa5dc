/** The diagram as a list of events, with one line per arrow or note. */
import { type JSX, useEffect, useRef } from "react"
import { countUpTo, type Recording } from "../../core/trace/Recording.ts"
import { sentenceOf, timeOf } from "../../core/trace/Words.ts"
import type { Entry } from "../../protocol/Trace.ts"
import { isShown, type Outlook } from "./Diagram.ts"
import { usePalette } from "./useCanvas.ts"

const linesMax = 60

interface Props {
  readonly recording: Recording
  readonly outlook: Outlook
  readonly onPick: (entry: Entry | undefined) => void
}

/** Lists the latest events, or the chain of causes that led to the selected one. */
export const Story = (
  { onPick, outlook: { marked, nowMs, show }, recording: { lanes, story } }: Props
): JSX.Element => {
  const [list, palette, [picked]] = [useRef<HTMLOListElement>(null), usePalette(), marked]
  const lines = picked
    ? [...marked].reverse()
    : story.slice(0, countUpTo(story, nowMs)).filter((entry) => isShown(entry, show)).slice(-linesMax)
  const last = lines.at(-1)
  useEffect(() => void (last && list.current!.scrollTo(0, list.current!.scrollHeight)), [last])
  return (
    <section className="story">
      <header>
        <h2>{picked ? "Why?" : "What happened"}</h2>
        {picked
          ? <button type="button" onClick={() => onPick(undefined)}>Show all</button>
          : <span className="quiet">Click for cause</span>}
      </header>
      <ol ref={list}>
        {lines.map((entry) => (
          <li
            key={story.lastIndexOf(entry)}
            style={{ borderColor: entry.kind === "state" ? "transparent" : palette[entry.kind] }}
          >
            <button type="button" aria-current={entry === picked} onClick={() => onPick(entry)}>
              <time>{timeOf(entry.atMs)}</time>
              <span>
                {entry.to !== undefined && <b style={{ color: palette[entry.kind] }}>{`${entry.label} `}</b>}
                {sentenceOf(entry, lanes)}
                {entry === picked && entry.to !== undefined && <code>{entry.detail}</code>}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  )
}
