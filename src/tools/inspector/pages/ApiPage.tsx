/** A form for each call of the rooms API. */
import { type MouseEvent, type ReactNode, useState } from "react"
import type { Inspection } from "../../../protocol/Inspection.ts"
import { backend, type CallFailure, saveRecording } from "../Calls.ts"
import { download } from "../download.ts"
import { Form } from "../forms/Form.tsx"
import { type Definitions, initialOf, type JsonSchema } from "../forms/JsonSchema.ts"
import { linkTo } from "../Route.ts"
import { useAnswer } from "../useAnswer.ts"
import { Tree } from "../values/Tree.tsx"
import { Dialog, Problem } from "../Widgets.tsx"
import { warningOf } from "./Warnings.ts"

interface Call {
  readonly name: string
  readonly summary: string
  readonly request: JsonSchema
}

/** The build takes this from the OpenAPI document. */
declare const backendApi: { readonly calls: ReadonlyArray<Call>; readonly definitions: Definitions }

interface Props {
  readonly call: Call
  readonly room: string | undefined
  readonly server: string
}

type Fields = Readonly<Record<string, unknown>>

const newKey = (): string => `console-${crypto.getRandomValues(new BigUint64Array(1))[0].toString(36)}`

/** A call can return between the two clicks, and the second would then send the command again under a new key. */
const ignoreDoubleClick = (event: MouseEvent): void => {
  if (event.detail > 1) event.preventDefault()
}

const CallForm = (
  { call: { name, request }, command, room, server }: Props & { command?: JsonSchema | null | undefined }
): ReactNode => {
  const definitions = { ...backendApi.definitions, ...command?.$defs }
  const file = { type: "string", contentMediaType: "application/json" }
  const schema = {
    ...request,
    properties: { ...request.properties, ...command && { command }, ...name === "import" && { file } }
  }
  const [key, setKey] = useState(newKey)
  const [value, setValue] = useState<unknown>(() => ({
    ...initialOf(schema, definitions) as Fields,
    ...request.required?.includes("id") && { id: room ?? "" },
    ...request.required?.includes("key") && { key }
  }))
  const fields: Fields = Object(value)
  const [phase, setPhase] = useState<"editing" | "confirming" | "calling">("editing")
  const [{ answer, error }, setResult] = useState<{ answer?: Fields; error?: CallFailure }>({})
  const warning = warningOf(name, fields)
  const call = async (): Promise<void> => {
    setPhase("calling")
    setResult({})
    const result: { answer?: Fields; error?: CallFailure } = await backend<Fields>(name, value).then(
      (answer) => ({ answer }),
      (error) => ({ error })
    )
    const text = result.answer?.["file"]
    if (typeof text === "string" && name === "export") download(`${fields["id"]}.json`, text)
    else if (typeof text === "string") saveRecording(String(fields["id"]), text)
    // A call without a verdict may have taken effect, so its retry must have the same key.
    if (fields["key"] === key && (result.error === undefined || result.error.reason === "refused")) {
      const next = newKey()
      setKey(next)
      setValue((old: Fields) => ({ ...old, key: next }))
    }
    setResult(result)
    setPhase("editing")
  }
  return (
    <>
      <Form
        label="request"
        {...{ schema, definitions, value }}
        onChange={setValue}
        onSubmit={() => phase === "editing" && (warning === null ? call() : setPhase("confirming"))}
      >
        <button
          className={warning === null ? "primary" : "danger"}
          aria-disabled={phase === "calling"}
          onClick={ignoreDoubleClick}
        >
          Call {name}
        </button>
      </Form>
      <Problem text={error && `${error.reason}: ${error.message}`} />
      <div className="stack" aria-live="polite">
        {answer && (
          <>
            <h3>Answer</h3>
            <div className="card">
              <Tree label="Answer" value={answer} />
            </div>
          </>
        )}
        {typeof answer?.["id"] === "string" && name !== "delete" && (
          <a href={linkTo({ room: answer["id"] })}>Inspect the room</a>
        )}
      </div>
      {phase === "confirming" && (
        <Dialog
          title={`Call ${name} on ${server}?`}
          onClose={(button) => button === "yes" ? call() : setPhase("editing")}
        >
          <p>{warning} It cannot be undone.</p>
          <footer>
            <button>Cancel</button>
            <button className="danger" value="yes">Yes, {name}</button>
          </footer>
        </Dialog>
      )}
    </>
  )
}

/** Uses the game's own schema of commands. If the room cannot be inspected, the command is written as JSON. */
const CommandForm = (props: Props): ReactNode => {
  const { answer, error } = useAnswer<Inspection>("backend/inspect", { id: props.room })
  return (answer || error) && <CallForm {...props} command={answer?.schemas.command as JsonSchema | null | undefined} />
}

export const ApiPage = (
  { call: chosen = "read", room, server }: Omit<Props, "call"> & { call: string | undefined }
): ReactNode => {
  const call = backendApi.calls.find(({ name }) => name === chosen) ?? backendApi.calls[0]
  const Shown = call.name === "send" && room !== undefined ? CommandForm : CallForm
  return (
    <div className="page api">
      <nav aria-label="Calls">
        {backendApi.calls.map(({ name }) => (
          <a key={name} href={linkTo({ page: "api", room, call: name })} aria-current={name === call.name && "page"}>
            {name}
          </a>
        ))}
      </nav>
      <section className="stack">
        <h2>{call.name}</h2>
        <p className="muted">{call.summary}</p>
        <Shown key={`${call.name} ${room}`} call={call} room={room} server={server} />
      </section>
    </div>
  )
}
