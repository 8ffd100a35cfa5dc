/** Inputs whose text can be incomplete. Their form cannot be submitted while it is. */
import { type ReactNode, useState } from "react"

export interface InputProps {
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

export const NumberInput = (props: InputProps & { isInteger: boolean }): ReactNode => {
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

export const JsonInput = (props: InputProps): ReactNode => {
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
