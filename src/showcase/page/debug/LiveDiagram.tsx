/** A live message diagram of the cluster, built from the nodes' traces. It pauses when the host changes. */
import { type JSX, useEffect, useState } from "react"
import { merge, recordsIn } from "../../../core/diagnosis/trace/Merge.ts"
import { Recording } from "../../../core/diagnosis/trace/Recording.ts"
import { why } from "../../../core/diagnosis/trace/Why.ts"
import { type Entry, type NodeRecord, traceNewestMs } from "../../../protocol/Trace.ts"
import { download } from "../../../tools/inspector/download.ts"
import { DiagramView } from "../../diagram/DiagramView.tsx"
import type { Outlook } from "../../diagram/Labels.ts"
import { Story } from "../../diagram/Story.tsx"
import type { Controller } from "../Controller.ts"
import { useController } from "../ui/context.ts"
import { translate } from "./translate.ts"

const answersKept = 3

interface Seen extends Outlook {
  readonly recording: Recording
  readonly isHeld: boolean
}

const recordsAt = (controller: Controller, path: string): Promise<ReadonlyArray<NodeRecord>> =>
  controller.ask(path).then(async (answer) => answer.ok ? recordsIn(new Uint8Array(await answer.arrayBuffer())) : [])
    .catch(() => [])

/** Pauses at the last host change if that happened after `sinceMs`. */
const seenIn = (records: ReadonlyArray<NodeRecord>, zeroMs: number, sinceMs: number): Seen => {
  const { entries, lanes } = merge(records, zeroMs)
  const recording = new Recording(lanes, entries)
  const endMs = records[0]!.toMs - zeroMs
  const changeMs = recording.afterLastChangeMs ?? -Infinity
  const isHeld = changeMs > sinceMs && changeMs < endMs
  return {
    recording,
    isHeld,
    nowMs: isHeld ? changeMs : endMs,
    zoom: 200,
    show: ["election", "sync", "beat"],
    marked: []
  }
}

export const LiveDiagram = (): JSX.Element => {
  const controller = useController()
  const [seen, setSeen] = useState<Seen | "none" | null>(null)
  const isHeld = seen !== "none" && seen?.isHeld
  useEffect(() => {
    if (isHeld) return
    let answers: Array<ReadonlyArray<NodeRecord>> = []
    let zeroMs = NaN
    let isOver = false
    const look = async () => {
      const records = isOver ? [] : await recordsAt(controller, "api/trace/newest")
      if (isOver) return
      answers = [records, ...answers].slice(0, answersKept)
      zeroMs ||= records[0]?.fromMs
      setSeen(records.length === 0 ? "none" : seenIn(answers.flat(), zeroMs, traceNewestMs))
      setTimeout(look, traceNewestMs / 2)
    }
    void look()
    return () => void (isOver = true)
  }, [controller, isHeld])
  if (seen === null || seen === "none") {
    return (
      <p className="quiet">
        {translate(seen ? "No diagram: tracing is off, or the node is not responding." : "Loading traces…")}
      </p>
    )
  }

  const { recording } = seen
  const endMs = recording.entries.at(-1)?.atMs ?? 0
  const travel = (toMs: number) => setSeen({ ...seen, isHeld: true, nowMs: Math.max(0, Math.min(toMs, endMs)) })
  const pick = (entry: Entry | undefined) =>
    setSeen({ ...seen, isHeld: true, marked: entry ? why(recording, entry) : [] })
  const whole = (use: (records: ReadonlyArray<NodeRecord>) => void) => () =>
    recordsAt(controller, "api/trace").then((records) => records.length > 0 && use(records))
  return (
    <>
      <div className="debug-row">
        <h3>{translate("This cluster")}</h3>
        <button type="button" onClick={() => setSeen({ ...seen, isHeld: !isHeld })}>
          {translate(isHeld ? "Go live" : "Pause")}
        </button>
        <button
          type="button"
          onClick={whole((records) => setSeen({ ...seenIn(records, records[0]!.fromMs, 0), isHeld: true }))}
        >
          {translate("Last 30 s")}
        </button>
        <button
          type="button"
          onClick={whole((records) => download("cluster.hostless-trace", JSON.stringify(merge(records))))}
        >
          {translate("Save for the lab")}
        </button>
      </div>
      <DiagramView recording={recording} outlook={() => seen} onPick={pick} onTravel={travel} />
      <input
        type="range"
        aria-label={translate("Time")}
        max={endMs}
        value={seen.nowMs}
        onChange={({ target }) => travel(target.valueAsNumber)}
      />
      <Story recording={recording} outlook={seen} onPick={pick} />
    </>
  )
}
