/** The lab's buttons, drop-downs and checkboxes. */
import type { JSX, ReactNode } from "react"

interface ButtonProps {
  readonly onPress: () => unknown
  /** A `KeyboardEvent.key` value, or `Space`. See `pressByKey`. */
  readonly shortcut?: string
  readonly hint?: string
  readonly className?: string
  readonly isDisabled?: boolean
  readonly children: ReactNode
}

export const Button = ({ onPress, hint, isDisabled, shortcut, ...rest }: ButtonProps): JSX.Element => (
  <button
    type="button"
    {...rest}
    disabled={isDisabled}
    onClick={onPress}
    aria-keyshortcuts={shortcut}
    title={[hint, shortcut && `Key: ${shortcut}`].join(" ").trim()}
  />
)

export const pressByKey = (event: KeyboardEvent): void => {
  const key = event.key === " " ? "Space" : event.key
  const takers = key === "Space"
    ? "input, select, textarea, button, summary, .reading"
    : key.startsWith("Arrow")
    ? "input, select, textarea, pre"
    : "select, textarea"
  if (event.ctrlKey || event.metaKey || event.altKey || (event.target as Element).closest(takers)) return
  const button = document.querySelector<HTMLElement>(`[aria-keyshortcuts="${CSS.escape(key)}" i]`)
  if (button !== null) event.preventDefault()
  button?.click()
}

interface ChoiceProps<A> {
  readonly label: string
  readonly value: A
  readonly options: ReadonlyArray<A>
  readonly unit?: string
  readonly choose: (value: A) => void
}

export const Choice = <A extends number | string>(
  { options, choose, label, unit = "", value }: ChoiceProps<A>
): JSX.Element => {
  const all = [...new Set([...options, value])]
  return (
    <label>
      <span className="quiet">{label}</span>
      <select aria-label={label} value={value} onChange={({ target }) => choose(all[target.selectedIndex]!)}>
        {all.map((one) => <option key={one} value={one}>{`${one}${unit}`}</option>)}
      </select>
    </label>
  )
}

interface CheckboxesProps<A> {
  readonly label: string
  readonly values: ReadonlyArray<A>
  readonly options: ReadonlyArray<A>
  readonly colorOf?: (value: A) => string
  readonly choose: (values: ReadonlyArray<A>) => void
}

/** A group of checkboxes, at least one of which stays checked. */
export const Checkboxes = <A extends string>(
  { options, choose, colorOf, label, values }: CheckboxesProps<A>
): JSX.Element => (
  <div className="row" role="group" aria-label={label}>
    {options.map((one) => {
      const toggled = options.filter((other) => values.includes(other) !== (other === one))
      return (
        <label key={one} style={{ accentColor: colorOf?.(one) }}>
          <input
            type="checkbox"
            checked={values.includes(one)}
            onChange={() => toggled.length > 0 && choose(toggled)}
          />
          {one}
        </label>
      )
    })}
  </div>
)
