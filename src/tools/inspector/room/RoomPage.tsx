import { type ReactNode, useState } from "react"
import type { ControlAnswer, Inspection } from "../../../protocol/Inspection.ts"
import { control, fetchRecording, saveRecording } from "../Calls.ts"
import type { Load } from "../DevTools.tsx"
import { Form } from "../forms/Form.tsx"
import { initialOf, type JsonSchema } from "../forms/JsonSchema.ts"
import { useAttempt } from "../Notices.tsx"
import { Failures } from "../pages/Failures.tsx"
import { linkTo } from "../Route.ts"
import { useAnswer } from "../useAnswer.ts"
import { count, duration, size } from "../values/Text.ts"
import { Badge, Problem, Table, Tabs } from "../Widgets.tsx"
import { Changes } from "./Changes.tsx"
import { Events, nameOf } from "./Events.tsx"
import { Failure } from "./Failure.tsx"
import { Effects, State, Views } from "./Position.tsx"
import { Timeline } from "./Timeline.tsx"
import { type RoomProps, type Subject, useRoom } from "./useRoom.ts"

const Summary = ({ recording, room }: RoomProps & { recording: string | undefined }): ReactNode => {
  const { current, game, id, position: { deadlineInMs, stage, tick }, status } = room.inspection
  const attempt = useAttempt()
  const save = async (): Promise<void> =>
    saveRecording(
      `${id}-${current}`,
      room.isControlled ? (await control("save", { id })).file : await fetchRecording(id, recording)
    )
  // A live room is inspected through its recording, which does not show whether it is asleep or over.
  const badge = recording !== undefined ? "recording" : room.isControlled || status !== "playing" ? status : null
  const facts = {
    Game: `${game.name} v${game.version}`,
    Stage: stage,
    Tick: game.tickRate > 0 ? count(tick) : null,
    Deadline: deadlineInMs === null ? "none" : `in ${duration(deadlineInMs)}`
  }
  return (
    <header className="summary row">
      <h2>{id}</h2>
      {badge !== null && <Badge text={badge} />}
      {recording !== undefined && <a href={linkTo({ room: id })}>Back to the room</a>}
      <dl className="row">
        {Object.entries(facts).map(([name, text]) =>
          text && (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{text}</dd>
            </div>
          )
        )}
      </dl>
      <span className="end" />
      {!room.isControlled && <button onClick={room.refresh}>Refresh</button>}
      <button onClick={() => attempt(save)}>
        {room.isControlled ? "Save the position" : "Download the recording"}
      </button>
    </header>
  )
}

const MoveForm = (
  { kind, onSend, schema }: { kind: string; schema: JsonSchema; onSend: (move: unknown) => void }
): ReactNode => {
  const definitions = schema.$defs ?? {}
  const [value, setValue] = useState(() => initialOf(schema, definitions))
  return (
    <Form label={kind} {...{ schema, definitions, value }} onChange={setValue} onSubmit={() => onSend(value)}>
      <button className="primary">Send the {kind}</button>
    </Form>
  )
}

/** Sends an action or an input as any seat. */
const Send = ({ room: { inspection: { id, position: { seats }, schemas }, run } }: RoomProps): ReactNode => {
  const [chosen, choose] = useState<number>()
  if (seats.length === 0) return <p className="empty">No players yet.</p>
  const { seat } = seats.find((one) => one.seat === chosen) ?? seats[0]
  return (
    <div className="stack padded">
      <select aria-label="Seat" value={seat} onChange={({ target }) => choose(Number(target.value))}>
        {seats.map((one) => <option key={one.seat} value={one.seat}>As seat {one.seat}: {one.name}</option>)}
      </select>
      {(["action", "input"] as const).map((kind) => {
        const schema = schemas[kind] as JsonSchema | null
        return schema !== null && schema.type !== "null" && (
          <MoveForm
            key={kind + JSON.stringify(schema)}
            kind={kind}
            schema={schema}
            onSend={(move) => run("act", { seat, [kind]: move })}
          />
        )
      })}
      {schemas.command !== null && <a href={linkTo({ page: "api", room: id, call: "send" })}>Send a command…</a>}
    </div>
  )
}

const Measures = ({ room: { inspection: { id, position } } }: RoomProps): ReactNode => {
  const { answer, error } = useAnswer<ControlAnswer<"measure">>("dev/measure", { id }, 1000)
  // A player who has changed nodes is reported by each of them.
  const total = (seat: number, field: "bytes" | "bytesPerSecond"): string =>
    size(answer!.players.reduce((sum, player) => player.seat === seat ? sum + player[field] : sum, 0))
  const seats = [...new Set(answer?.players.map(({ seat }) => seat))].sort((a, b) => a - b)
  return (
    <div className="figures">
      <Problem text={error?.message} />
      <Table columns={["Player", "Receiving", "In total"]}>
        {seats.map((seat) => (
          <tr key={seat}>
            <td>{nameOf(position, seat)}</td>
            <td>{total(seat, "bytesPerSecond")}/s</td>
            <td>{total(seat, "bytes")}</td>
          </tr>
        ))}
      </Table>
      <Table columns={["Rule", "Calls", "Mean", "Longest"]}>
        {answer?.rules.map(({ calls, maxMs, meanMs, rule }) => (
          <tr key={rule}>
            <td>
              <code>{rule}</code>
            </td>
            <td>{count(calls)}</td>
            <td>{meanMs.toFixed(3)} ms</td>
            <td>{maxMs.toFixed(3)} ms</td>
          </tr>
        ))}
      </Table>
    </div>
  )
}

interface Props extends Subject {
  readonly isHidden: boolean
  /** Null on a live server. */
  readonly onLoad: Load | null
  readonly stage: (inspection: Inspection | undefined) => ReactNode
}

export const RoomPage = ({ isHidden, onLoad, stage, ...subject }: Props): ReactNode => {
  const { id, recording } = subject
  const isDev = onLoad !== null
  // A live server replays the room's recording for each answer, so it is asked only on demand.
  const { error, room } = useRoom(subject, isDev && !isHidden && recording === undefined ? 250 : null)
  const isUnopened = isDev && room === undefined && recording === undefined && error?.reason === "not-found"
  return (
    <div className="room" hidden={isHidden}>
      {room && <Summary room={room} recording={recording} />}
      {room?.inspection.failure && <Failure room={room} recording={recording} isDev={isDev} />}
      {stage(room?.inspection)}
      {isUnopened
        ? <p className="empty">The room opens when its first player joins.</p>
        : <Problem text={error?.message} />}
      {!room && !error && <p className="empty">Loading…</p>}
      {room && !isHidden && (
        <>
          <Timeline room={room} />
          <div className="panels">
            <Events room={room} />
            <Changes room={room} />
            <Tabs
              tabs={{
                State: <State room={room} />,
                Views: <Views room={room} />,
                Effects: <Effects room={room} />,
                Send: room.isControlled && <Send room={room} />,
                Performance: room.isControlled && <Measures room={room} />,
                Failures: <Failures id={id} onLoad={onLoad} />
              }}
            />
          </div>
        </>
      )}
    </div>
  )
}
