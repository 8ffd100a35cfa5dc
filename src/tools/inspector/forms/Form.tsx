/** The controls for a value of a schema. A value that they cannot show is edited as JSON. */
import { type ReactNode, useState } from "react"
import { textIn } from "../ChosenFile.ts"
import { IconButton } from "../Widgets.tsx"
import {
  type Definitions,
  fits,
  initialOf,
  type JsonSchema,
  resolve,
  tagsOf,
  titleOf,
  variantsOf
} from "./JsonSchema.ts"

/** The props of an input whose text can be incomplete. Its form cannot be submitted while it is. */
interface InputProps {
  readonly label: string
  readonly value: unknown
  readonly onChange: (value: unknown) => void
}

/** The text that was typed for the value, or undefined once the value has been replaced from outside. */
const useDraft = (
  { onChange, value }: InputProps
): readonly [string | undefined, (text: string, value: unknown) => void] => {
  const [draft, setDraft] = useState<{ text: string; value: unknown }>()
  return [draft?.value === value ? draft?.text : undefined, (text, next) => {
    setDraft({ text, value: next })
    onChange(next)
  }]
}

const NumberInput = (props: InputProps & { isInteger: boolean }): ReactNode => {
  const [text = String(props.value), type] = useDraft(props)
  return (
    <input
      type="number"
      required
      step={props.isInteger ? 1 : "any"}
      aria-label={props.label}
      value={text}
      onChange={({ target }) => type(target.value, Number(target.value))}
    />
  )
}

const JsonInput = (props: InputProps): ReactNode => {
  const [draft, type] = useDraft(props)
  const [problem, setProblem] = useState("")
  const text = draft ?? JSON.stringify(props.value, null, 2)
  return (
    <textarea
      ref={(element) => element?.setCustomValidity(draft === undefined ? "" : problem)}
      aria-label={props.label}
      spellCheck={false}
      rows={text.split("\n", 14).length + 1}
      value={text}
      onChange={({ target }) => {
        try {
          type(target.value, JSON.parse(target.value))
          setProblem("")
        } catch (error) {
          type(target.value, props.value)
          setProblem((error as Error).message)
        }
      }}
    />
  )
}

interface Props extends InputProps {
  readonly schema: JsonSchema
  readonly definitions: Definitions
}

const Choice = (
  { chosen, label, onChoose, titles }: {
    label: string
    titles: ReadonlyArray<string>
    chosen: number
    onChoose: (index: number) => void
  }
): ReactNode => (
  <select aria-label={label} value={chosen} onChange={({ target }) => onChoose(target.selectedIndex)}>
    {[...titles.keys()].map((at) => <option key={at} value={at}>{titles[at]}</option>)}
  </select>
)

const Union = (props: Props): ReactNode => {
  const { definitions, label, onChange, schema, value } = props
  const variants = variantsOf(schema, definitions)
  const [preferred, prefer] = useState(0)
  const chosen = [preferred, ...variants.keys()].find((at) => at in variants && fits(variants[at], value)) ?? 0
  const choose = (at: number): void => {
    prefer(at)
    onChange(initialOf(variants[at], definitions))
  }
  return (
    <div className="stack">
      <Choice label={`Kind of ${label}`} titles={variants.map(titleOf)} chosen={chosen} onChoose={choose} />
      <Field key={chosen} {...props} schema={variants[chosen] ?? {}} />
    </div>
  )
}

const Struct = ({ definitions, label, onChange, schema, value }: Props): ReactNode => {
  const fields = value as Readonly<Record<string, unknown>>
  const tags = new Map(tagsOf(schema))
  return (
    <div className="fields" role="group" aria-label={label}>
      {Object.entries(schema.properties!).filter(([name]) => !tags.has(name)).map(([name, field]) => {
        const set = (next: unknown): void => onChange({ ...fields, [name]: next })
        const isGiven = fields[name] !== undefined
        // Ticking an option such as dryRun must turn it on.
        const include = (): void => set(field.type === "boolean" && !field.enum || initialOf(field, definitions))
        return (
          <div key={name}>
            {schema.required?.includes(name) ?
              <span title={field.description}>{name}</span> :
              (
                <label title={field.description}>
                  <input
                    type="checkbox"
                    aria-label={`Include ${name}`}
                    checked={isGiven}
                    onChange={() => isGiven ? set(undefined) : include()}
                  />
                  {name}
                </label>
              )}
            {isGiven && (
              <Field label={name} schema={field} definitions={definitions} value={fields[name]} onChange={set} />
            )}
          </div>
        )
      })}
    </div>
  )
}

/** `schema` is that of an item. */
const List = (props: Props): ReactNode => {
  const { definitions, label, onChange, schema } = props
  const items = props.value as ReadonlyArray<unknown>
  return (
    <div className="stack">
      {[...items.keys()].map((at) => (
        <div key={at} className="item">
          <Field
            {...props}
            label={`${label} ${at + 1}`}
            value={items[at]}
            onChange={(next) => onChange(items.map((item, index) => index === at ? next : item))}
          />
          <IconButton
            icon="close"
            label={`Remove ${label} ${at + 1}`}
            onClick={() => onChange(items.filter((_, index) => index !== at))}
          />
        </div>
      ))}
      <button type="button" onClick={() => onChange([...items, initialOf(schema, definitions)])}>Add to {label}</button>
    </div>
  )
}

const Field = (props: Props): ReactNode => {
  const { label, onChange, value } = props
  const schema = resolve(props.schema, props.definitions)
  const { items, properties = {}, type } = schema
  const options = schema.enum ?? (type === "boolean" ? [false, true] : undefined)
  if (schema.anyOf !== undefined) return <Union {...props} />
  if (!fits(schema, value)) return <JsonInput {...props} />
  if (type === "null") return null
  if (options !== undefined) {
    return (
      <Choice
        label={label}
        titles={options.map(String)}
        chosen={options.indexOf(value)}
        onChoose={(at) => onChange(options[at])}
      />
    )
  }
  if (schema.contentMediaType !== undefined) {
    return (
      <input
        type="file"
        aria-label={label}
        required={value === ""}
        onChange={async ({ target }) => {
          const file = target.files?.[0]
          target.setCustomValidity("")
          try {
            onChange(file === undefined ? "" : await textIn(file))
          } catch (error) {
            onChange("")
            target.setCustomValidity((error as Error).message)
            target.reportValidity()
          }
        }}
      />
    )
  }
  if (type === "string") {
    return (
      <input
        aria-label={label}
        spellCheck={false}
        value={value as string}
        onChange={({ target }) => onChange(target.value)}
      />
    )
  }
  if (type === "integer" || type === "number") return <NumberInput {...props} isInteger={type === "integer"} />
  if (type === "array" && items && !Array.isArray(items)) return <List {...props} schema={items} />
  return type === "object" && Object.keys(properties).length > 0
    ? <Struct {...props} schema={schema} />
    : <JsonInput {...props} />
}

/** `children` are the form's buttons. */
export const Form = (
  { children, onSubmit, ...field }: Props & { onSubmit: () => void; children: ReactNode }
): ReactNode => {
  const [isJson, setJson] = useState(false)
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit()
      }}
    >
      {isJson ? <JsonInput {...field} /> : <Field {...field} />}
      <div className="row">
        {children}
        <label>
          <input type="checkbox" checked={isJson} onChange={() => setJson(!isJson)} />Edit as JSON
        </label>
      </div>
    </form>
  )
}
