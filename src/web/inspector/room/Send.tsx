/** Sends an action or an input as any seat. */
import { type ReactNode, useState } from "react"
import { Form } from "../forms/Form.tsx"
import { initialOf, type JsonSchema } from "../forms/JsonSchema.ts"
import { linkTo } from "../Route.ts"
import type { RoomProps } from "./useRoom.ts"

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

export const Send = ({ room: { inspection: { id, position: { seats }, schemas }, run } }: RoomProps): ReactNode => {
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
