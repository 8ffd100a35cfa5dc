/** The diagram as a list of events, with one line per note, broadcast or repeated message. */
import { type JSX, useContext, useEffect, useRef } from "react"
import { countUpTo, type Recording } from "../../core/diagnosis/trace/Recording.ts"
import { collapse, timesOf } from "../../core/diagnosis/trace/Repeats.ts"
import { sentenceOf, timeOf } from "../../core/diagnosis/trace/Words.ts"
import type { Entry } from "../../protocol/Trace.ts"
import { isShown, labelOf, type Outlook } from "./Labels.ts"
import { Translation } from "./Translation.ts"
import { usePalette } from "./useCanvas.ts"

const linesMax = 60
const entriesMax = 600

interface Props {
  readonly recording: Recording
  readonly outlook: Outlook
  readonly onPick: (entry: Entry | undefined) => void
}

/** Lists the latest events, or the chain of causes that led to the selected one. */
export const Story = (
  { onPick, outlook: { marked, nowMs, show }, recording: { lanes, story } }: Props
): JSX.Element => {
  const list = useRef<HTMLOListElement>(null)
  const palette = usePalette()
  const [picked] = marked
  const translate = useContext(Translation)
  const lines = picked
    ? [...marked].reverse().flatMap((entry) => collapse([entry]))
    : collapse(story.slice(0, countUpTo(story, nowMs)).filter((entry) => isShown(entry, show)).slice(-entriesMax))
      .slice(-linesMax)
  const last = lines.at(-1)?.entries[0]
  useEffect(() => void (last && list.current!.scrollTo(0, list.current!.scrollHeight)), [last])
  return (
    <section className="story">
      <header>
        <h2>{translate(picked ? "Why?" : "What happened")}</h2>
        {picked
          ? <button type="button" onClick={() => onPick(undefined)}>{translate("Show all")}</button>
          : <span className="quiet">{translate("Click for cause")}</span>}
      </header>
      <ol ref={list}>
        {lines.map((line) => {
          const entry = line.entries[0]!
          return (
            <li
              key={`${entry.atMs} ${entry.lane} ${story.lastIndexOf(entry)}`}
              style={{ borderColor: entry.kind === "state" ? "transparent" : palette[entry.kind] }}
            >
              <button type="button" aria-current={entry === picked} onClick={() => onPick(entry)}>
                <time>{timeOf(entry.atMs)}</time>
                <span>
                  {entry.to !== undefined && (
                    <b style={{ color: palette[entry.kind] }}>{`${labelOf(line, nowMs, translate)} `}</b>
                  )}
                  {sentenceOf(line.entries, lanes, translate)}
                  {entry.to === undefined && timesOf(line)}
                  {entry === picked && entry.to !== undefined && <code>{entry.detail}</code>}
                </span>
              </button>
            </li>
          )
        })}
      </ol>
    </section>
  )
}
