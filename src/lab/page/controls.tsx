/** The lab's few kinds of controls. */
import type { JSX, ReactNode } from "react"

interface ButtonProps {
  readonly does: () => unknown
  /** As `KeyboardEvent.key`, or `Space`: see `pressByKey`. */
  readonly shortcut?: string
  readonly hint?: string
  readonly className?: string
  readonly isOff?: boolean
  readonly children: ReactNode
}

export const Button = ({ does, hint, isOff, shortcut, ...rest }: ButtonProps): JSX.Element => (
  <button
    type="button"
    {...rest}
    disabled={isOff}
    onClick={does}
    aria-keyshortcuts={shortcut}
    title={[hint, shortcut && `Key: ${shortcut}`].join(" ").trim()}
  />
)

export const pressByKey = (event: KeyboardEvent): void => {
  const key = event.key === " " ? "Space" : event.key
  const takers = key === "Space"
    ? "input, select, textarea, button, summary, article"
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
  readonly among: ReadonlyArray<A>
  readonly unit?: string
  readonly choose: (value: A) => void
}

export const Choice = <A extends number | string>(
  { among, choose, label, unit = "", value }: ChoiceProps<A>
): JSX.Element => {
  const all = [...new Set([...among, value])]
  return (
    <label>
      <span className="quiet">{label}</span>
      <select aria-label={label} value={value} onChange={({ target }) => choose(all[target.selectedIndex]!)}>
        {all.map((one) => <option key={one} value={one}>{`${one}${unit}`}</option>)}
      </select>
    </label>
  )
}

interface SomeProps<A> {
  readonly label: string
  readonly values: ReadonlyArray<A>
  readonly among: ReadonlyArray<A>
  readonly colorOf?: (value: A) => string
  readonly choose: (values: ReadonlyArray<A>) => void
}

/** At least one. */
export const Some = <A extends string>({ among, choose, colorOf, label, values }: SomeProps<A>): JSX.Element => (
  <div className="row" role="group" aria-label={label}>
    {among.map((one) => {
      const toggled = among.filter((other) =>
        values.includes(other) !== (other === one)
      )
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
