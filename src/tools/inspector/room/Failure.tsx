/** The failure at the end of the timeline. In development, it shows the line at which the present rules fail. */
import type { ReactNode } from "react"
import type { SourceExcerpt } from "../../../protocol/InspectorServer.ts"
import { fetchRecording, saveRecording } from "../Calls.ts"
import { useAttempt } from "../Notices.tsx"
import { linkTo } from "../Route.ts"
import { useAnswer } from "../useAnswer.ts"
import { Problem } from "../Widgets.tsx"
import { describe, kindOf } from "./Events.tsx"
import type { RoomProps } from "./useRoom.ts"

const Source = ({ stack }: { stack: string }): ReactNode => {
  const { answer, error } = useAnswer<SourceExcerpt | null>("local/source", { stack }, 2000)
  const attempt = useAttempt()
  if (!answer) return <Problem text={error?.message} />
  return (
    <figure className="source">
      <figcaption className="row">
        <code>{answer.file}:{answer.line}:{answer.column}</code>
        <button className="end" onClick={() => attempt(async () => void await fetch(answer.editorUrl))}>
          Open in the editor
        </button>
      </figcaption>
      <pre tabIndex={0}>
        {answer.lines.map(({ line, text }) => <span key={line} data-line={line} aria-current={line === answer.line || undefined}>{text}</span>)}
      </pre>
    </figure>
  )
}

export const Failure = (
  { isDev, recording, room: { inspection, isControlled, run } }: RoomProps & {
    recording: string | undefined
    isDev: boolean
  }
): ReactNode => {
  const { current, id, last, position, status } = inspection
  const { local, ...recorded } = inspection.failure!
  const { event, message, rule, stack } = local ?? recorded
  /** The position before the event that fails. */
  const before = event === null ? last : event.at - 1
  const hidesAnother = before < last && recorded.event?.at !== event?.at
  const isFixed = local === null
  const isSuspended = status === "suspended" && recording === undefined
  const attempt = useAttempt()
  const save = async (): Promise<void> => saveRecording(`${id}-${recorded.rule}`, await fetchRecording(id, recording))
  return (
    <section className={isFixed ? "failure fixed" : "failure"} aria-label="Failure">
      <div className="stack">
        <h3 aria-live="polite">
          <code>{rule}</code> {isFixed ? "no longer fails under your rules" : "failed"}
        </h3>
        <pre>{isFixed && "The error was: "}{message}</pre>
        {event && (
          <p>
            At event {event.at}: <code>{kindOf(event)} {describe(event, position)}</code>
          </p>
        )}
        {hidesAnother && (
          <p>
            Your rules fail before they reach the recorded failure of{" "}
            <code>{recorded.rule}</code>, so it has not been tried.
          </p>
        )}
        {event?.refusals[0] && <p className="problem">{event.refusals[0]} It does not reach your rules.</p>}
        {stack !== "" && (
          <details>
            <summary>Stack trace {!isDev && <code className="muted">{stack.trim().split("\n")[0]}</code>}</summary>
            <pre>{stack}</pre>
          </details>
        )}
        <div className="row">
          {(isSuspended || !isControlled) && <button onClick={() => attempt(save)}>Download the file</button>}
          {isSuspended && <a className="button" href={linkTo({ page: "api", room: id, call: "resume" })}>Resume…</a>}
          {isControlled && event && before === last && current === last && (
            <button onClick={() => run("step", {})}>Run the event again</button>
          )}
          {isControlled && current !== before && (
            <button onClick={() => run("seek", { at: before })}>Go to the failure</button>
          )}
          {!isDev && (
            <span className="muted">Load the file in your dev server's inspector to see the failing line.</span>
          )}
        </div>
      </div>
      {isDev && !isFixed && <Source stack={stack} />}
    </section>
  )
}
