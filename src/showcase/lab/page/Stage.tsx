/** The runs, side by side, and the playback controls. */
import type { JSX } from "react"
import { timeOf } from "../../../core/diagnosis/trace/Words.ts"
import { DiagramView } from "../../diagram/DiagramView.tsx"
import { colorOf } from "../../diagram/Palette.ts"
import { usePalette } from "../../diagram/useCanvas.ts"
import { messageKinds, zooms } from "../Scenario.ts"
import { Button, Checkboxes, Choice } from "./controls.tsx"
import { tickMs, type WithPlayer } from "./Player.ts"
import { Screens } from "./Screens.tsx"

/** The time slider, coloured by host. */
const TimeLine = ({ player }: WithPlayer): JSX.Element => {
  const { goal, outlook: { nowMs }, tape: { fromMs, recording }, untilMs } = player
  const palette = usePalette()
  const share = (atMs: number) => `${(100 * (atMs - fromMs) / (untilMs - fromMs || 1)).toFixed(1)}%`
  const reigns = recording.roles.flat().filter(({ role }) => role === "host").sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, lane }, at, all) => `${colorOf(palette, lane)} ${share(atMs)} ${share(all[at + 1]?.atMs ?? untilMs)}`)
  return (
    <div className="row">
      <Button className="strong play" shortcut="Space" onPress={() => player.set({ isPlaying: !player.isPlaying })}>
        {player.isPlaying ? "Pause" : "Play"}
      </Button>
      <input
        type="range"
        aria-label="Time"
        aria-valuetext={timeOf(nowMs)}
        min={Math.ceil(fromMs)}
        max={untilMs}
        value={goal?.atMs ?? nowMs}
        style={{ backgroundImage: `linear-gradient(90deg, ${reigns.join() || "transparent 0 0"})` }}
        onChange={({ target }) => player.travel(target.valueAsNumber)}
      />
      <span className="now" role="timer">{timeOf(nowMs)}</span>
    </div>
  )
}

const Transport = ({ player }: WithPlayer): JSX.Element => {
  const { outlook } = player
  const palette = usePalette()
  return (
    <div className="transport">
      <TimeLine player={player} />
      <div className="row">
        <Button shortcut="ArrowLeft" hint="Go back one tick." onPress={() => player.travel(outlook.nowMs - tickMs)}>
          ‹ Tick
        </Button>
        <Button
          shortcut="ArrowRight"
          hint="Go forward one tick."
          onPress={() => player.travel(outlook.nowMs + tickMs)}
        >
          Tick ›
        </Button>
        <Button shortcut="M" hint="Go to the next visible message." onPress={() => player.step("message")}>
          Message ›
        </Button>
        <Button
          shortcut="E"
          hint="Go to the next host change, up to 20 s ahead."
          onPress={() => player.step("election")}
        >
          Election ›
        </Button>
        <Choice
          label="Speed"
          unit="×"
          options={[0.25, 0.5, 1, 2, 4, 8, 16]}
          value={player.speed}
          choose={(speed) => player.set({ speed })}
        />
        <label>
          <input
            type="checkbox"
            checked={player.lingers}
            onChange={({ target }) => player.set({ lingers: target.checked })}
          />pause at events
        </label>
      </div>
      <div className="row">
        <Checkboxes
          label="Messages"
          options={messageKinds}
          values={outlook.show}
          colorOf={(kind) => palette[kind]}
          choose={(show) => player.look({ show })}
        />
        <Choice label="Zoom" options={zooms} value={outlook.zoom} choose={(zoom) => player.look({ zoom })} />
      </div>
    </div>
  )
}

interface Props extends WithPlayer {
  readonly hasControls: boolean
  /** Set while a guided step points at marks in the diagram. */
  readonly heightFor: ((width: number) => number | null) | undefined
}

export const Stage = ({ hasControls, heightFor, player }: Props): JSX.Element => {
  const { goal, runs, untilMs } = player
  return (
    <section className="stage" aria-label="The cluster" aria-busy={goal !== null}>
      <div className="runs">
        {runs.map(({ name, tape }, side) => (
          <div key={name} className="run">
            {(runs.length > 1 || player.isFile) && (
              <button
                type="button"
                className="run-name"
                aria-pressed={side === player.side}
                onClick={() => player.pick(undefined, side)}
              >
                {name}
              </button>
            )}
            {!player.isFile && <Screens player={player} tape={tape} />}
            <DiagramView
              recording={tape.recording}
              outlook={() => player.outlook}
              heightFor={heightFor}
              onPick={(entry) => player.pick(entry, side)}
              onTravel={(toMs) => player.travel(toMs)}
            />
          </div>
        ))}
      </div>
      {goal !== null && goal.atMs > untilMs + 200 && goal.glide === undefined &&
        (goal.find?.() ?? Infinity) > untilMs && (
        <div className="progress">
          Simulating: {timeOf(untilMs)}
          <progress aria-label="Simulation progress" {...(!goal.find && { value: untilMs, max: goal.atMs })} />
        </div>
      )}
      {hasControls && <Transport player={player} />}
    </section>
  )
}
