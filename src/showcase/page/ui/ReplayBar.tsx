/** The replay controls: a timeline with markers, play and pause, stepping, speed, and "Play from here". */
import { useAtomValue } from "@effect-atom/atom-react"
import { type JSX, memo, useEffect, useState } from "react"
import type { SeatId } from "../../../protocol/Ids.ts"
import { type Showing, speeds, type Steering, timeOf } from "../../../protocol/Showing.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"
import { Icon } from "./marks.tsx"

interface Props {
  readonly showing: Showing
  readonly tickRate: number
}

const jumpSeconds = 5
/** How long a marker's caption stays below the timeline. */
const captionSeconds = 4

/** The markers that P and N jump to. There are too many points to include them. */
const notable = ({ marks }: Showing) => marks.filter(({ kind }) => kind !== "point")

const byKeys = ({ showing, tickRate }: Props, at: number): Readonly<Record<string, Steering>> => ({
  " ": { isPlaying: !showing.isPlaying },
  "ArrowLeft": { by: -jumpSeconds * tickRate },
  "ArrowRight": { by: jumpSeconds * tickRate },
  ",": { by: -1, isPlaying: false },
  ".": { by: 1, isPlaying: false },
  "ArrowDown": { speed: speeds.findLast((speed) => speed < showing.speed) ?? showing.speed },
  "ArrowUp": { speed: speeds.find((speed) => speed > showing.speed) ?? showing.speed },
  "p": { to: notable(showing).findLast(({ clock }) => clock < at - tickRate)?.clock ?? showing.first },
  "n": { to: notable(showing).find(({ clock }) => clock > at)?.clock ?? showing.last },
  "Home": { to: showing.first },
  "End": { to: showing.last }
})

const Marks = memo(({ showing: { first, last, marks }, tickRate }: Props): JSX.Element => {
  const { replaying } = useController()
  return (
    <div className="replay-marks" aria-hidden="true">
      {marks.map(({ clock, kind, who }) => (
        <i
          key={`${kind} ${clock}`}
          className={`replay-mark replay-mark-${who === "" ? "host" : kind}`}
          style={{ left: `${100 * (clock - first) / Math.max(1, last - first)}%` }}
          title={`${timeOf(clock, tickRate)} ${words.replay.marks[kind](who)}`}
          onClick={() => replaying.steer({ to: clock })}
        />
      ))}
    </div>
  )
})

/** A separate component, because it re-renders on every tick. */
const TimeLine = (props: Props): JSX.Element => {
  const { showing, tickRate } = props
  const { replaying } = useController()
  const at = useAtomValue(state.showingAt)
  const [dragged, drag] = useState<number | null>(null)
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      const steering = byKeys(props, at)[event.key]
      const isOwn = event.target instanceof Element &&
        event.target.matches(event.key === " " ? "button, select" : "select")
      if (steering === undefined || isOwn || event.ctrlKey || event.metaKey || event.altKey) return
      event.preventDefault()
      replaying.steer(steering)
    }
    addEventListener("keydown", press)
    return () => removeEventListener("keydown", press)
  })
  const mark = notable(showing).findLast(({ clock }) => clock <= at && at - clock < captionSeconds * tickRate)
  return (
    <>
      <input
        type="range"
        aria-label={words.replay.timeLine}
        aria-valuetext={timeOf(at, tickRate)}
        min={showing.first}
        max={showing.last}
        value={dragged ?? at}
        onPointerDown={() => drag(at)}
        onPointerUp={() => drag(null)}
        onPointerCancel={() => drag(null)}
        onChange={({ currentTarget: { valueAsNumber: to } }) => {
          if (dragged !== null) drag(to)
          replaying.steer({ to })
        }}
      />
      <p className="replay-time">
        <span>
          <b>{timeOf(at, tickRate)}</b> / {timeOf(showing.last, tickRate)}
          {!showing.isPlaying && ` · ${words.replay.tick(at)}`}
        </span>
        <span role="status">{mark && words.replay.marks[mark.kind](mark.who)}</span>
      </p>
    </>
  )
}

export const ReplayBar = ({ showing }: Pick<Props, "showing">): JSX.Element => {
  const { replaying } = useController()
  const tickRate = useAtomValue(state.node)?.tickRate ?? 60
  const players = useAtomValue(state.players)
  const { isPlaying, playedAs, speed } = showing
  const button = (name: "back" | "forth" | "pause" | "play", steering: Steering) => (
    <button
      type="button"
      className="tool"
      aria-label={words.replay[name]}
      title={words.replay[name]}
      onClick={() => replaying.steer(steering)}
    >
      <Icon name={name} />
    </button>
  )
  if (playedAs !== null) {
    return (
      <footer className="replay replay-tools">
        <p>{words.replay.playingOn(players.find(({ seat }) => seat === playedAs)?.name ?? "")}</p>
        <button type="button" className="secondary" onClick={() => replaying.steer({ by: 0, isPlaying: false })}>
          {words.replay.return}
        </button>
      </footer>
    )
  }
  return (
    <footer className="replay">
      <Marks showing={showing} tickRate={tickRate} />
      <TimeLine showing={showing} tickRate={tickRate} />
      <div className="replay-tools">
        {button("back", { by: -1, isPlaying: false })}
        {button(isPlaying ? "pause" : "play", { isPlaying: !isPlaying })}
        {button("forth", { by: 1, isPlaying: false })}
        <select
          aria-label={words.replay.speed}
          value={speed}
          onChange={({ currentTarget }) => replaying.steer({ speed: speeds[currentTarget.selectedIndex]! })}
        >
          {speeds.map((one) => <option key={one} value={one}>{one.toLocaleString(words.locale)}×</option>)}
        </select>
        <p className="keys">{words.replay.keys}</p>
        <select
          aria-label={words.replay.playOn}
          value=""
          disabled={players.length === 0}
          onChange={({ currentTarget }) => replaying.steer({ playAs: Number(currentTarget.value) as SeatId })}
        >
          <option value="" hidden>{words.replay.playOn}</option>
          {players.map(({ name, seat }) => <option key={seat} value={seat}>{words.replay.as(name)}</option>)}
        </select>
      </div>
    </footer>
  )
}
