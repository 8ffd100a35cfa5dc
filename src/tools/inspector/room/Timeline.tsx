/** Moves the room through its events. Where the room is read-only, it moves only the panels. */
import { type ReactNode, useEffect, useRef, useState } from "react"
import { count } from "../values/Text.ts"
import { Icon, IconButton } from "../Widgets.tsx"
import type { RoomProps } from "./useRoom.ts"

const steps = [
  { icon: "previousMove", label: "Previous move", key: "J", by: -1, unit: "move" },
  { icon: "previous", label: "Previous event", key: ",", by: -1, unit: "event" },
  { icon: "next", label: "Next event", key: ".", by: 1, unit: "event" },
  { icon: "nextMove", label: "Next move", key: "L", by: 1, unit: "move" }
] as const

const pressShortcut = ({ altKey, ctrlKey, key, metaKey, target }: KeyboardEvent): void => {
  const isTyping = (target as Element).closest("input:not([type=range]), textarea, select, dialog") !== null
  if (isTyping || altKey || ctrlKey || metaKey) return
  document.querySelector<HTMLElement>(`[aria-keyshortcuts="${CSS.escape(key)}" i]`)?.click()
}

const Slider = ({ room: { inspection, isControlled, run, select, selected } }: RoomProps): ReactNode => {
  const { at, events, first, last } = inspection
  // The thumb stays where it was dragged until the first answer after the seek.
  const [dragged, setDragged] = useState<number>()
  const seeks = useRef(0)
  useEffect(() => () => {
    if (seeks.current === 0) setDragged(undefined)
  }, [inspection])
  const seek = async (to: number): Promise<void> => {
    setDragged(to)
    seeks.current++
    await run("seek", { at: to })
    seeks.current--
  }
  const marks = events.filter(({ isMove }) => isMove).map((move) => `M${move.at - first} 0v1`).join("")
  return (
    <div className="slider">
      <input
        type="range"
        aria-label="Position"
        min={first}
        max={last}
        value={dragged ?? selected ?? at}
        onChange={({ target }) => (isControlled ? seek : select)(target.valueAsNumber)}
      />
      <svg viewBox={`0 0 ${Math.max(1, last - first)} 1`} preserveAspectRatio="none" aria-hidden>
        <path d={marks} />
      </svg>
    </div>
  )
}

export const Timeline = ({ room }: RoomProps): ReactNode => {
  const { inspection: { at, events, first, last, position, readOnly, status }, isControlled, run, select, selected } =
    room
  useEffect(() => {
    addEventListener("keydown", pressShortcut)
    return () => removeEventListener("keydown", pressShortcut)
  }, [])
  const step = (by: number, unit: "event" | "move"): void => {
    if (isControlled && selected === undefined) return void run("step", { by, unit })
    const from = selected ?? at
    const moves = events.filter((event) => event.isMove && Math.sign(event.at - from) === by)
    const to = unit === "event" ? from + by : moves.at(by < 0 ? -1 : 0)?.at ?? by * Infinity
    select(Math.min(Math.max(to, first), last))
  }
  const toggle = status === "playing" ? "pause" : "play"
  return (
    <section className="timeline row" aria-label="Timeline">
      {isControlled && (
        <button
          className="primary toggle"
          title="Pause or play on (K)"
          aria-keyshortcuts="K"
          onClick={() => run(toggle, {})}
        >
          <Icon name={toggle} />
          {toggle === "pause" ? "Pause" : "Play on"}
        </button>
      )}
      <div className="steps">
        {steps.map(({ by, icon, key, label, unit }) => (
          <IconButton
            key={key}
            icon={icon}
            label={label}
            title={`${label} (${key})`}
            aria-keyshortcuts={key}
            onClick={() => step(by, unit)}
          />
        ))}
      </div>
      <Slider room={room} />
      <code className="counter" style={{ minWidth: `${2 * count(last).length + 3}ch` }}>
        {count(at)} / {count(last)}
      </code>
      {isControlled
        ? (
          <button disabled={position.deadlineInMs === null} onClick={() => run("skip", {})}>
            Skip to the deadline
          </button>
        )
        : <span className="muted">{readOnly}</span>}
    </section>
  )
}
