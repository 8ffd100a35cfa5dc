import { type ReactNode, useState } from "react"
import type { RecordingList, RoomInfo, RoomPage, RoomStatus } from "../../../services/clients/BackendCalls.ts"
import { linkTo } from "../Route.ts"
import { useAnswer } from "../useAnswer.ts"
import { date } from "../values/Text.ts"
import { Badge, Problem, Table } from "../Widgets.tsx"

const statuses: ReadonlyArray<RoomStatus> = ["playing", "asleep", "suspended", "over"]
const playersMax = 8

const failuresEveryMs = 15_000

type Failures = RecordingList["recordings"]

const Row = (
  { failures, room: { deadlineAtMs, id, players, stage, status } }: { failures: Failures; room: RoomInfo }
): ReactNode => (
  <tr>
    <td>
      <a href={linkTo({ room: id })}>
        <code>{id}</code>
      </a>
    </td>
    <td>
      <Badge text={status} />
      {failures.filter((one) => one.id === id || one.alsoIn?.includes(id)).map(({ id: room, key, message, rule }) => (
        <p key={key}>
          <a className="problem" href={linkTo({ room, recording: key })} title={message}>{rule} has failed</a>
        </p>
      ))}
    </td>
    <td>{stage}</td>
    <td>
      {players.slice(0, playersMax).map(({ account, name }) =>
        account === null || account === name ? name : `${name} (${account})`
      ).join(", ")}
      {players.length > playersMax && ` and ${players.length - playersMax} more`}
    </td>
    <td>{deadlineAtMs !== null && `Due ${date(deadlineAtMs)}`}</td>
  </tr>
)

export const RoomsPage = (): ReactNode => {
  const [{ id, ...filter }, setQuery] = useState<Readonly<Record<string, string | undefined>>>({})
  const [cursors, setCursors] = useState<ReadonlyArray<string>>([])
  const { answer, error, refresh } = useAnswer<RoomPage | RoomInfo>(
    id === undefined ? "backend/list" : "backend/read",
    id === undefined ? { ...filter, after: cursors.at(-1) } : { id }
  )
  const failures = useAnswer<RecordingList>("backend/recordings", {}, failuresEveryMs).answer?.recordings ?? []
  const page = error ? undefined : answer && ("rooms" in answer ? answer : { rooms: [answer], next: null })
  const find = (form: HTMLFormElement): void => {
    setQuery(
      Object.fromEntries([...new FormData(form)].map(([name, text]) => [name, String(text).trim() || undefined]))
    )
    setCursors([])
    refresh()
  }
  return (
    <div className="page">
      <h2>Rooms</h2>
      <form
        className="row search"
        role="search"
        onSubmit={(event) => {
          event.preventDefault()
          find(event.currentTarget)
        }}
      >
        <label>
          Room id<input name="id" placeholder="UUID or name" spellCheck={false} />
        </label>
        <label>
          Account<input name="account" placeholder="Any" spellCheck={false} />
        </label>
        <label>
          Status
          <select name="status" onChange={({ target }) => find(target.form!)}>
            <option value="">Any</option>
            {statuses.map((status) => <option key={status}>{status}</option>)}
          </select>
        </label>
        <button className="primary">Find</button>
      </form>
      <Problem text={error?.message} />
      {!page && !error && <p className="empty">Loading…</p>}
      {page && (
        <div className="card">
          <Table columns={["Room", "Status", "Stage", "Players", "Deadline"]}>
            {page.rooms.map((room) => <Row key={room.id} room={room} failures={failures} />)}
          </Table>
          {page.rooms.length === 0 && <p className="empty">No rooms match{page.next !== null && " on this page"}.</p>}
        </div>
      )}
      <p className="row">
        {cursors.length > 0 && <button onClick={() => setCursors(cursors.slice(0, -1))}>Previous page</button>}
        {page?.next && <button onClick={() => setCursors([...cursors, page.next!])}>Next page</button>}
      </p>
    </div>
  )
}
