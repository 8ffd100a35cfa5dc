/** Each node's view of the game, drawn above its lane. They share one canvas, with a button over each. */
import type { JSX } from "react"
import { gutter, type Sheet } from "../../diagram/Diagram.ts"
import { colorOf, type Palette } from "../../diagram/Palette.ts"
import type { Shape } from "../../diagram/Shapes.ts"
import { useCanvas } from "../../diagram/useCanvas.ts"
import { gatherRules } from "../../games/gather/Field.ts"
import { raftianRules } from "../../games/raftian/Board.ts"
import { type Frame, things } from "../Messages.ts"
import { clientLane, type GameName, lanes } from "../Scenario.ts"
import type { Tape } from "../Tape.ts"
import type { WithPlayer } from "./Player.ts"

const caption = 16
const staleMs = 100

/** Raftian's cities, each as a bar and a number that show its health. */
const citiesIn = (
  { squares }: Frame,
  { dx, dy, x, y }: Record<"dx" | "dy" | "x" | "y", number>,
  palette: Palette
): Array<Shape> => {
  const row = Math.min(18, (dy - 6) / (squares.length / 3))
  return Array.from({ length: squares.length / 3 }, (_, at): Array<Shape> => {
    const [health, , lane] = squares.slice(3 * at)
    const color = colorOf(palette, lane!)
    const middle = y + dy / 2 + (at + 0.5 - squares.length / 6) * row
    return [
      { _tag: "text", x: x + 24, y: middle, text: `${lanes[lane!]} ${health}`, size: Math.min(11, row), color },
      {
        _tag: "box",
        x: x + 47,
        y: middle - row / 4,
        dx: Math.max(0, dx - 53) * health! / raftianRules.hp,
        dy: row / 2,
        radius: 0,
        color
      }
    ]
  }).flat()
}

const shapesOf = (
  game: GameName,
  tape: Tape,
  nowMs: number,
  { height, palette, width }: Sheet
): ReadonlyArray<Shape> => {
  const shown = tape.recording.lanesAt(nowMs)
  const each = (width - gutter) / shown.length
  const scale = Math.min((each - 8) / gatherRules.width, (height - caption - 4) / gatherRules.height)
  const dx = gatherRules.width * scale
  const dy = gatherRules.height * scale
  const side = Math.max(4, gatherRules.square * scale * 1.5)
  const shapes: Array<Shape> = [{ _tag: "box", x: 0, y: 0, dx: width, dy: height, radius: 0, color: palette.paper }]
  for (const [column, lane] of shown.entries()) {
    const left = gutter + (column + 0.5) * each - dx / 2
    const top = height - caption - dy
    const { role } = tape.recording.roleAt(lane, nowMs)!
    const frame = role === "dead" ? undefined : tape.frameAt(lane, nowMs)
    if (role === "host") {
      shapes.push({
        _tag: "box",
        x: left - 2,
        y: top - 2,
        dx: dx + 4,
        dy: dy + 4,
        radius: 8,
        color: colorOf(palette, lane)
      })
    }
    shapes.push({ _tag: "box", x: left, y: top, dx, dy, radius: 6, color: palette.field, alpha: frame ? 1 : 0.5 })
    if (role === "dead") {
      shapes.push({ _tag: "text", x: left + dx / 2, y: top + dy / 2, text: "×", size: 26, color: palette.fault })
    }
    if (frame === undefined) continue
    if (game === "raftian") {
      shapes.push(...citiesIn(frame, { x: left, y: top, dx, dy }, palette))
      continue
    }
    const isStale = nowMs - frame.atMs > staleMs
    for (let at = 0; at < frame.squares.length; at += 3) {
      const [x, y, what] = frame.squares.slice(at, at + 3)
      const color = what === things.gatherable ? palette.gold : colorOf(palette, what === things.ghost ? lane : what)
      const place = {
        x: left + x / gatherRules.width * (dx - side / 2),
        y: top + y / gatherRules.height * (dy - side / 2)
      }
      shapes.push({
        _tag: "box",
        ...place,
        dx: side,
        dy: side,
        color,
        radius: what === things.gatherable ? side / 2 : 1,
        alpha: isStale || what === things.ghost ? 0.35 : 1
      })
    }
    shapes.push({
      _tag: "text",
      x: left + dx / 2,
      y: height - 6,
      text: `${each > 56 ? "tick " : ""}${frame.clock}`,
      size: 10,
      color: isStale ? palette.fault : palette.quiet
    })
  }
  return shapes
}

export const Screens = ({ player, tape }: WithPlayer & { readonly tape: Tape }): JSX.Element => {
  const canvas = useCanvas(
    () => player.outlook.nowMs,
    (sheet) => shapesOf(player.scenario.game, tape, player.outlook.nowMs, sheet)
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
