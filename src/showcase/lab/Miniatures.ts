/** Each node's view of the game at one moment, as shapes. */
import { gutter, type Sheet } from "../diagram/Diagram.ts"
import { colorOf, type Palette } from "../diagram/Palette.ts"
import type { Shape } from "../diagram/Shapes.ts"
import { gatherRules } from "../games/gather/Field.ts"
import { raftianRules } from "../games/raftian/Board.ts"
import { type Frame, things } from "./Messages.ts"
import { clientLane, lanes, type Scenario } from "./Scenario.ts"
import type { Tape } from "./Tape.ts"

/** The height of the tick below each screen. */
export const caption = 16
const staleMs = 100

interface Area {
  readonly x: number
  readonly y: number
  readonly dx: number
  readonly dy: number
}

/** Raftian's cities, each as a bar and a number that show its health. */
const citiesIn = ({ squares }: Frame, { dx, dy, x, y }: Area, palette: Palette): Array<Shape> => {
  const row = Math.min(20, (dy - 4) / (squares.length / 3))
  return Array.from({ length: squares.length / 3 }, (_, at): Array<Shape> => {
    const [health, , lane] = squares.slice(3 * at)
    const color = colorOf(palette, lane!)
    const middle = y + dy / 2 + (at + 0.5 - squares.length / 6) * row
    const bar = { x: x + 4, y: middle - row / 2 + 1, dx: (dx - 8) * health! / raftianRules.hp, dy: row - 2 }
    return [
      { _tag: "box", ...bar, radius: 2, color, alpha: 0.35 },
      {
        _tag: "text",
        x: x + 24,
        y: middle,
        text: `${lanes[lane!]} ${health}`,
        size: Math.min(11, row),
        color: palette.ink
      }
    ]
  }).flat()
}

/** The part of Gather's field that the screens show: all of it, or the area around the thin client's two squares. */
const viewOf = (tape: Tape, nowMs: number, magnify: number): Area => {
  const { height, square, width } = gatherRules
  const own = squaresIn(tape.frameAt(clientLane, nowMs)).filter(({ what }) =>
    what === clientLane || what === things.ghost
  )
  if (own.length === 0) return { x: 0, y: 0, dx: width, dy: height }
  const startOf = (axis: "x" | "y", length: number): number => {
    const middle = own.reduce((sum, one) => sum + one[axis], 0) / own.length + square / 2
    return Math.max(0, Math.min(length - length / magnify, middle - length / magnify / 2))
  }
  return { x: startOf("x", width), y: startOf("y", height), dx: width / magnify, dy: height / magnify }
}

const squaresIn = (frame: Frame | undefined): Array<Record<"what" | "x" | "y", number>> =>
  Array.from({ length: (frame?.squares.length ?? 0) / 3 }, (_, at) => {
    const [x = 0, y = 0, what = 0] = frame!.squares.slice(3 * at)
    return { x, y, what }
  })

/** Gather's players and items. A player's square has its letter if that fits. */
const fieldIn = (frame: Frame, view: Area, screen: Area, palette: Palette, alpha: number): Array<Shape> => {
  const { square, width } = gatherRules
  const scale = screen.dx / view.dx
  const side = Math.max(4, square * scale * (view.dx === width ? 1.5 : 1))
  // The confirmed square lies under the predicted one.
  const squares = squaresIn(frame).toSorted((a, b) => a.what - b.what)
  return squares.flatMap(({ what, ...place }): Array<Shape> => {
    const across = (place.x - view.x) / (view.dx - square)
    const down = (place.y - view.y) / (view.dy - square)
    if (Math.min(across, down) < 0 || Math.max(across, down) > 1) return []
    const x = screen.x + across * (screen.dx - side)
    const y = screen.y + down * (screen.dy - side)
    const box = { _tag: "box", x, y, dx: side, dy: side, radius: 1, alpha } as const
    if (what === things.gatherable) return [{ ...box, color: palette.gold, radius: side / 2 }]
    if (what === things.ghost) return [{ ...box, color: colorOf(palette, frame.lane), alpha: 0.35 }]
    const letter = { _tag: "text", x: x + side / 2, y: y + side / 2 + 0.5, text: lanes[what]!, size: 10 } as const
    return [{ ...box, color: colorOf(palette, what) }, ...side < 11 ? [] : [{ ...letter, color: palette.paper }]]
  })
}

export const shapesOf = (
  { game, magnify }: Scenario,
  tape: Tape,
  nowMs: number,
  { height, palette, width }: Sheet
): ReadonlyArray<Shape> => {
  const shown = tape.recording.lanesAt(nowMs)
  const each = (width - gutter) / shown.length
  const scale = Math.min((each - 8) / gatherRules.width, (height - caption - 4) / gatherRules.height)
  // Raftian's screens have no field, whose shape they would have to keep.
  const dx = game === "raftian" ? Math.min(each - 8, 200) : gatherRules.width * scale
  const dy = game === "raftian" ? height - 8 : gatherRules.height * scale
  const view = viewOf(tape, nowMs, game === "raftian" ? 1 : magnify)
  const shapes: Array<Shape> = [{ _tag: "box", x: 0, y: 0, dx: width, dy: height, radius: 0, color: palette.paper }]
  for (const [column, lane] of shown.entries()) {
    const x = gutter + (column + 0.5) * each - dx / 2
    const y = game === "raftian" ? 4 : height - caption - dy
    const screen = { x, y, dx, dy }
    const { role } = tape.recording.roleAt(lane, nowMs)!
    const frame = role === "dead" ? undefined : tape.frameAt(lane, nowMs)
    if (role === "host") {
      shapes.push({ _tag: "box", x: x - 2, y: y - 2, dx: dx + 4, dy: dy + 4, radius: 8, color: colorOf(palette, lane) })
    }
    shapes.push({ _tag: "box", ...screen, radius: 6, color: palette.field, alpha: frame ? 1 : 0.5 })
    if (role === "dead") {
      shapes.push({ _tag: "text", x: x + dx / 2, y: y + dy / 2, text: "×", size: 26, color: palette.fault })
    }
    if (frame === undefined) continue
    if (game === "raftian") {
      shapes.push(...citiesIn(frame, screen, palette))
      continue
    }
    const isStale = nowMs - frame.atMs > staleMs
    shapes.push(...fieldIn(frame, view, screen, palette, isStale ? 0.35 : 1))
    shapes.push({
      _tag: "text",
      x: x + dx / 2,
      y: height - 6,
      text: `${each > 56 ? "tick " : ""}${frame.clock}`,
      size: 10,
      color: isStale ? palette.fault : palette.quiet
    })
  }
  return shapes
}
