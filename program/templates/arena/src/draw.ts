/** Draws the arena on a 2D canvas. */
import type { Frame, Player } from "hostless/client"
import { driftAt, isFlying, isShielded, radiusOf, rules, shotAt } from "../physics.ts"
import { type Launch, type Point, type Rock, type Ship, turn, type View } from "../schemas.ts"
import type { Sticks } from "./controls.ts"

const dark = matchMedia("(prefers-color-scheme: dark)")
const themes = {
  dark: {
    outside: "#070914",
    field: "#10152b",
    grid: "#1b2244",
    ink: "#eef1ff",
    rock: "#39426b",
    edge: "#6571a8",
    gem: ["#ffe08a", "#f5a623"]
  },
  light: {
    outside: "#cdd5ea",
    field: "#f5f7fd",
    grid: "#e1e6f5",
    ink: "#1a2040",
    rock: "#b4bdd9",
    edge: "#7b87b3",
    gem: ["#ffc233", "#e08600"]
  }
}
const radians = (angle: number) => 2 * Math.PI * angle / turn

/** Returns a function that draws one frame. */
export const painter = (canvas: HTMLCanvasElement) => {
  const pen = canvas.getContext("2d")!
  let theme = themes.dark

  const paint = (fill: string, stroke?: string) => {
    Object.assign(pen, { fillStyle: fill, strokeStyle: stroke })
    if (fill) pen.fill()
    if (stroke) pen.stroke()
  }
  const circle = (x: number, y: number, radius: number, fill: string, stroke?: string) => {
    pen.beginPath()
    pen.arc(x, y, Math.max(0, radius), 0, 2 * Math.PI)
    paint(fill, stroke)
  }
  const polygon = (corners: Array<Array<number>>, fill: string, stroke?: string) => {
    pen.beginPath()
    for (const [x, y] of corners) pen.lineTo(x, y)
    pen.closePath()
    paint(fill, stroke)
  }
  const place = ({ x, y }: Point, rotation: number, scale: number, draw: () => void) => {
    pen.save()
    pen.translate(x, y)
    pen.rotate(rotation)
    pen.scale(scale, scale)
    draw()
    pen.restore()
  }
  /** A ring of sparks. `progress` runs from 0 to 1. */
  const burst = ({ x, y }: Point, radius: number, progress: number, color: string) => {
    const distance = radius * Math.sqrt(Math.max(0, progress))
    for (let n = 0; n < 9; n++) {
      circle(x + Math.cos(n * 0.7) * distance, y + Math.sin(n * 0.7) * distance, radius / 7 * (1 - progress), color)
    }
  }

  const drawField = () => {
    polygon([[0, 0], [rules.size, 0], [rules.size, rules.size], [0, rules.size]], theme.field, theme.edge)
    pen.fillStyle = theme.grid
    for (let line = 120; line < rules.size; line += 120) {
      pen.fillRect(line, 2, 2, rules.size - 4)
      pen.fillRect(2, line, rules.size - 4, 2)
    }
  }
  const drawGem = () => {
    polygon([[0, -11], [8, 0], [0, 11], [-8, 0]], theme.gem[0])
    polygon([[0, -11], [8, 0], [0, 11]], theme.gem[1])
  }
  const drawRock = ({ angle, health }: Rock) => {
    const corners = Array.from({ length: 9 }, (_, n) => {
      const radius = rules.rockRadius + 5 * Math.sin(angle + n * n)
      return [Math.cos(n * 0.7) * radius, Math.sin(n * 0.7) * radius]
    })
    polygon(corners, theme.rock, theme.edge)
    // Gems show through as the rock takes damage.
    for (let n = 0; n < 3; n++) {
      circle(corners[3 * n][0] / 2, corners[3 * n][1] / 2, 4 + n, n < health ? theme.edge : theme.gem[1])
    }
  }
  const drawShip = (ship: Ship, point: Point, { away, color, name }: Player, tick: number) => {
    const radius = radiusOf(ship)
    if (!isFlying(ship)) return burst(point, 130, (tick - ship.spawnAt + rules.respawnTicks) / 20, color)
    pen.globalAlpha = away ? 0.35 : 1
    if (ship.heading !== null) {
      const flame = [[0, -radius * 0.7], [-radius * (1.9 + 0.2 * Math.sin(tick * 2)), 0], [0, radius * 0.7]]
      place(point, radians(ship.heading), 1, () => polygon(flame, `${color}66`))
    }
    place(point, radians(ship.aim), radius / 18, () => {
      polygon([[0, -5], [28, -4], [28, 4], [0, 5]], theme.ink)
      circle(0, 0, 17, color, theme.ink)
      circle(4, 0, 7, theme.field)
    })
    if (isShielded(ship, tick)) circle(point.x, point.y, radius + 14, `${color}22`, color)
    for (let n = 0; n < rules.health; n++) {
      circle(
        point.x + 11 * (n - (rules.health - 1) / 2),
        point.y + radius + 22,
        4,
        n < ship.health ? color : theme.rock
      )
    }
    pen.fillStyle = theme.ink
    pen.fillText(name, point.x, point.y - radius - 20)
    pen.globalAlpha = 1
  }

  return ({ points, seat, view }: Frame<View>, players: ReadonlyArray<Player>, sticks: Sticks) => {
    theme = dark.matches ? themes.dark : themes.light
    const [width, height, density] = [innerWidth, innerHeight, Math.min(devicePixelRatio, 2)]
    // Setting the size also clears the canvas and resets the pen.
    Object.assign(canvas, { width: width * density, height: height * density })
    Object.assign(pen, { lineWidth: 3, lineJoin: "round", textAlign: "center", font: "600 17px system-ui, sans-serif" })
    pen.scale(density, density)
    polygon([[0, 0], [width, 0], [width, height], [0, height]], theme.outside)

    const [tick] = points.tick ?? [view.tick]
    const pointOf = (key: number): Point => key in points ? { x: points[key][0], y: points[key][1] } : view.ships[key]
    const shown = players.filter((player) => player.seat in view.ships)
    const colorOf = (owner: number) => players.find((player) => player.seat === owner)?.color ?? theme.ink
    // A spectator follows the first player. Every screen shows the same area, whatever its size.
    const camera = pointOf(seat ?? shown[0]?.seat) ?? { x: rules.size / 2, y: rules.size / 2 }
    const zoom = Math.sqrt(width * height) / 900
    place({ x: width / 2 - camera.x * zoom, y: height / 2 - camera.y * zoom }, 0, zoom, () => {
      const drift = <A extends Launch>(launch: A, spin: number, draw: (launch: A) => void) =>
        place(driftAt(launch, tick), spin, Math.max(0, Math.min(1, (tick - launch.tick) / 8)), () => draw(launch))
      drawField()
      for (const gem of view.gems) drift(gem, Math.sin(gem.angle + tick / 20) / 3, drawGem)
      for (const rock of view.rocks) drift(rock, (rock.angle - turn / 2) * tick / 8000, drawRock)
      for (const shot of view.shots) {
        const color = colorOf(shot.seat)
        if (shot.hitAt !== null) burst(shotAt(shot, shot.hitAt), 30, (tick - shot.hitAt) / 8, color)
        else if (tick >= shot.tick) {
          place(shotAt(shot, tick), radians(shot.angle), 1, () => polygon([[8, 0], [2, 5], [-26, 0], [2, -5]], color))
        }
      }
      for (const player of shown) drawShip(view.ships[player.seat], pointOf(player.seat), player, tick)
    })

    const map = Math.min(130, width / 4, height / 4)
    const corner = parseFloat(document.documentElement.style.getPropertyValue("--hostless-corner-height")) || 0
    place({ x: width - map - 12, y: height - map - Math.max(12, corner + 4) }, 0, map / 100, () => {
      pen.lineWidth = 1
      polygon([[0, 0], [100, 0], [100, 100], [0, 100]], `${theme.field}dd`, theme.edge)
      for (const { color, seat: key, self } of shown) {
        const { x, y } = pointOf(key)
        circle(
          100 * x / rules.size,
          100 * y / rules.size,
          radiusOf(view.ships[key]) / 6,
          color,
          self ? theme.ink : undefined
        )
      }
    })
    for (const { dx, dy, x, y } of Object.values(sticks)) {
      const limit = Math.min(1, 44 / Math.hypot(dx, dy))
      circle(x, y, 44, `${theme.ink}18`)
      circle(x + dx * limit, y + dy * limit, 22, `${theme.ink}55`)
    }
  }
}
