import { type ComponentProps, type KeyboardEvent, type ReactNode, useId, useState } from "react"

const icons = {
  close: "M4 4l8 8M12 4l-8 8",
  reload: "M13 9a5 5 0 1 1-1-4l1 1M13 2.5V6H9.5",
  play: "M5 3v10l8-5z",
  pause: "M5.5 3v10M10.5 3v10",
  previous: "M10 4L6 8l4 4",
  next: "M6 4l4 4-4 4",
  previousMove: "M4 4v8M12 4v8L7 8z",
  nextMove: "M12 4v8M4 4v8l5-4z"
}

export const Icon = ({ name }: { name: keyof typeof icons }): ReactNode => (
  <svg viewBox="0 0 16 16" aria-hidden>
    <path d={icons[name]} />
  </svg>
)

export const IconButton = (
  { icon, label, ...rest }: ComponentProps<"button"> & { icon: keyof typeof icons; label: string }
): ReactNode => (
  <button type="button" className="icon" aria-label={label} title={label} {...rest}>
    <Icon name={icon} />
  </button>
)

export const Badge = ({ text }: { text: string }): ReactNode => <span className="badge" data-kind={text}>{text}</span>

export const Problem = ({ text }: { text: string | null | undefined }): ReactNode =>
  text && <p className="problem" role="alert">{text}</p>

export const Table = ({ children, columns }: { columns: ReadonlyArray<string>; children: ReactNode }): ReactNode => (
  <table>
    <thead>
      <tr>{columns.map((name) => <th key={name}>{name}</th>)}</tr>
    </thead>
    <tbody>{children}</tbody>
  </table>
)

const showModal = (dialog: HTMLDialogElement | null): void => dialog?.showModal()

/** Any button closes it. `onClose` gets that button's value, or "" after Escape. */
export const Dialog = (
  { children, onClose, title }: { title: string; onClose: (value: string) => void; children: ReactNode }
): ReactNode => (
  <dialog ref={showModal} aria-label={title} onClose={({ currentTarget }) => onClose(currentTarget.returnValue)}>
    <form method="dialog" className="stack">
      <h2>{title}</h2>
      {children}
    </form>
  </dialog>
)

/** A tab whose content is false is left out. */
export const Tabs = ({ tabs }: { tabs: Readonly<Record<string, ReactNode>> }): ReactNode => {
  const names = Object.keys(tabs).filter((name) => tabs[name] !== false)
  const [chosen, choose] = useState(names[0])
  const shown = Math.max(0, names.indexOf(chosen))
  const id = useId()
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    const by = { ArrowLeft: names.length - 1, ArrowRight: 1 }[key]
    if (by !== undefined) document.getElementById(id + (shown + by) % names.length)?.focus()
  }
  return (
    <section className="panel">
      <header role="tablist" onKeyDown={onKeyDown}>
        {names.map((name, at) => (
          <button
            key={name}
            id={id + at}
            role="tab"
            aria-selected={at === shown}
            tabIndex={at === shown ? 0 : -1}
            onFocus={() => choose(name)}
            onClick={() => choose(name)}
          >
            {name}
          </button>
        ))}
      </header>
      <div key={names[shown]} role="tabpanel" aria-labelledby={id + shown} tabIndex={0}>{tabs[names[shown]]}</div>
    </section>
  )
}
