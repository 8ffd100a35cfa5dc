/** Each node's view of the game, drawn above its lane. They share one canvas, with a button over each. */
import type { JSX } from "react"
import { gutter } from "../../diagram/Diagram.ts"
import { useCanvas } from "../../diagram/useCanvas.ts"
import { caption, shapesOf } from "../Miniatures.ts"
import { clientLane, lanes } from "../Scenario.ts"
import type { Tape } from "../Tape.ts"
import type { WithPlayer } from "./Player.ts"

export const Screens = ({ player, tape }: WithPlayer & { readonly tape: Tape }): JSX.Element => {
  const canvas = useCanvas(
    () => player.outlook.nowMs,
    (sheet) => shapesOf(player.scenario, tape, player.outlook.nowMs, sheet)
  )
  const shown = tape.recording.lanesAt(player.outlook.nowMs)
  return (
    <div
      className="screens"
      style={{
        paddingLeft: `calc(${gutter}px * var(--magnified, 1))`,
        // The thin client's prediction is only a few pixels ahead, so it needs larger screens.
        height: `min(${shown.includes(clientLane) ? "32vh" : "var(--screens, 19vh)"}, (100cqw - ${gutter}px) / ${
          1.5 * Math.max(player.scenario.nodes, shown.length)
        } + ${caption}px)`
      }}
    >
      <canvas ref={canvas} aria-hidden="true" />
      {shown.map((lane) => (
        <button
          key={lane}
          type="button"
          title="Click to select. Double-click to kill or start."
          aria-pressed={player.chosen === lanes[lane]}
          aria-label={`${lanes[lane]}, ${tape.recording.roleAt(lane, player.outlook.nowMs)!.role}`}
          onClick={() => player.set({ chosen: lanes[lane]! })}
          onDoubleClick={() =>
            player.act(
              `${tape.recording.roleAt(lane, player.outlook.nowMs)!.role === "dead" ? "start" : "kill"} ${lanes[lane]}`
            )}
        />
      ))}
    </div>
  )
}
