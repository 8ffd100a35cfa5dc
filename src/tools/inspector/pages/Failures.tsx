import { type ReactNode, useState } from "react"
import type { RecordingList } from "../../../services/clients/BackendCalls.ts"
import { fetchRecording, saveRecording } from "../Calls.ts"
import type { Load } from "../DevTools.tsx"
import { useAttempt } from "../Notices.tsx"
import { linkTo } from "../Route.ts"
import { useAnswer } from "../useAnswer.ts"
import { count, date } from "../values/Text.ts"
import { Badge, Problem } from "../Widgets.tsx"

/** The stored failures of room `id`, or of all rooms. */
export const Failures = ({ id, onLoad }: { id?: string; onLoad: Load | null }): ReactNode => {
  const [cursors, setCursors] = useState<ReadonlyArray<string>>([])
  const { answer, error } = useAnswer<RecordingList>(
    "backend/recordings",
    { id, after: cursors.at(-1) },
    onLoad === null ? 15_000 : 2000
  )
  const attempt = useAttempt()
  return (
    <>
      <Problem text={error?.message} />
      {answer?.recordings.length === 0 && <p className="empty">No failures are recorded.</p>}
      <ul className="failures">
        {answer?.recordings.map(({ alsoIn, atMs, count: times, id: room, key, message, result, rule }) => (
          <li key={`${room} ${key}`} className="stack">
            <p className="row">
              <Badge text={result} />
              <b>
                <code>{rule}</code>
              </b>
              {id === undefined && <a href={linkTo({ room })}>{room}</a>}
              <span className="muted end">{times > 1 && `${count(times)} times · `}{date(atMs)}</span>
            </p>
            <pre>{message}</pre>
            {alsoIn && (
              <p className="row">
                Also in {alsoIn.map((other) => <a key={other} href={linkTo({ room: other })}>{other}</a>)}
              </p>
            )}
            <p className="row">
              <a className="button" href={linkTo({ room, recording: key })}>Inspect</a>
              <button
                onClick={() => attempt(async () => saveRecording(`${room}-${rule}`, await fetchRecording(room, key)))}
              >
                Download the file
              </button>
              {onLoad && <button onClick={() => onLoad(fetchRecording(room, key))}>Open in the app</button>}
            </p>
          </li>
        ))}
      </ul>
      {(cursors.length > 0 || answer?.next) && (
        <p className="row">
          {cursors.length > 0 && <button onClick={() => setCursors(cursors.slice(0, -1))}>Previous page</button>}
          {answer?.next && <button onClick={() => setCursors([...cursors, answer.next!])}>Next page</button>}
        </p>
      )}
    </>
  )
}
