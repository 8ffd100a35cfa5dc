/** Draws the roof and the fighters on a 2D canvas. */
import type { Frame } from "hostless/client"
import { rules } from "../fighter.ts"
import type { View } from "../schemas.ts"
import { drawFigure } from "./figure.ts"
import type { Particles } from "./particles.ts"

const dark = matchMedia("(prefers-color-scheme: dark)")
const calm = matchMedia("(prefers-reduced-motion: reduce)")
const touch = matchMedia("(pointer: coarse)")
const themes = {
  dark: {
    sky: ["#0d0b24", "#52306b"],
    sun: "#6d5f9c",
    towers: ["#35255a", "#241c45"],
    windows: "#ffd35c55",
    ledge: "#4d4480",
    roof: "#151229",
    ink: "#f4efff"
  },
  light: {
    sky: ["#bfe0f7", "#ffe3c2"],
    sun: "#fffaf0",
    towers: ["#ecd0cb", "#d6bcca"],
    windows: "#fff7",
    ledge: "#7b6d99",
    roof: "#4a3f63",
    ink: "#2a1f3d"
  }
}

/** The same scattered number from 0 to 1 for the same `n`. */
const scatter = (n: number) => Math.abs(Math.sin(n * 12.9898) * 43758.5453) % 1

/** Returns a function that draws one frame. */
export const painter = (canvas: HTMLCanvasElement, effects: Particles) => {
  const pen = canvas.getContext("2d")!
  const camera = { x: 0, span: 700 }
  let theme = themes.dark

  const box = (fill: string | CanvasGradient, x: number, y: number, width: number, height: number) => {
    pen.fillStyle = fill
    pen.fillRect(x, y, width, height)
  }
  const oval = (fill: string, x: number, y: number, width: number, height = width) => {
    pen.fillStyle = fill
    pen.beginPath()
    pen.ellipse(x, y, width, height, 0, 0, 2 * Math.PI)
    pen.fill()
  }

  /** Distant towers follow the camera, so they seem to move less. */
  const drawCity = () => {
    oval(theme.sun, camera.x * 0.9 + 130, -270, 52)
    theme.towers.forEach((color, layer) => {
      for (let n = -10; n < 10; n++) {
        const [x, top] = [
          n * 84 + layer * 40 + camera.x * (0.7 - 0.3 * layer),
          130 - 80 * layer + 130 * scatter(n + 50 * layer)
        ]
        box(color, x, -top, 76, top)
        const panes = layer === 1 ? 3 * Math.floor(top / 26 - 1) : 0
        for (let pane = 0; pane < panes; pane++) {
          if (scatter(n * 31 + pane) < 0.4) {
            box(theme.windows, x + 13 + pane % 3 * 20, 14 - top + Math.floor(pane / 3) * 26, 10, 13)
          }
        }
      }
    })
    box(theme.roof, -3000, 0, 6000, 3000)
    box(theme.ledge, -3000, 0, 6000, 9)
    for (const side of [-1, 1]) {
      box(theme.roof, side * (rules.edge + 44), -70, side * 3000, 80)
      box(theme.ledge, side * (rules.edge + 36), -78, side * 3000, 9)
    }
  }

  return ({ passedMs, players, points, view }: Frame<View | null>, result: Pick<View, "winner"> | null) => {
    theme = dark.matches ? themes.dark : themes.light
    const [width, height, density] = [innerWidth, innerHeight, Math.min(devicePixelRatio, 2)]
    // Setting the size also clears the canvas and resets the pen.
    Object.assign(canvas, { width: width * density, height: height * density })
    Object.assign(pen, { lineCap: "round", lineJoin: "round", textAlign: "center", font: "italic 800 22px system-ui" })
    pen.scale(density, density)
    // An upright phone needs room for its buttons.
    const ground = height * (touch.matches && height > width ? 0.66 : 0.84)
    const sky = pen.createLinearGradient(0, 0, 0, ground)
    theme.sky.forEach((color, index) => sky.addColorStop(index, color))
    box(sky, 0, 0, width, height)

    // The camera keeps both fighters in the picture.
    const [a = 0, b = a] = Object.values(points).map(([x]) => x)
    const ease = 1 - 2 ** (-passedMs / 90)
    camera.x += ((a + b) / 2 - camera.x) * ease
    camera.span += (Math.max(380, Math.abs(a - b) + 220) - camera.span) * ease
    const zoom = Math.min(width / camera.span, ground / 410)
    const shake = calm.matches ? 0 : effects.shake()
    pen.translate(width / 2 - (camera.x + shake) * zoom, ground + shake * zoom / 2)
    pen.scale(zoom, zoom)
    drawCity()
    // There is no view before the first match.
    if (view === null) return

    for (const [seat, fighter] of Object.entries(view.fighters)) {
      const [x, y] = points[seat] ?? [fighter.x, fighter.y]
      const player = players.find((one) => one.seat === Number(seat))
      oval("#0004", x, 4, Math.max(12, 38 - y / 8), 4)
      pen.save()
      pen.translate(x, -y)
      pen.fillStyle = theme.ink
      if (player?.self && view.phase === "intro") pen.fillText("You", 0, -152)
      pen.scale(fighter.facing, -1)
      const hasWon = (result ?? view).winner === Number(seat)
      drawFigure(pen, fighter, { color: player?.color ?? theme.ledge, hasWon, ink: theme.ink, tick: view.tick })
      pen.restore()
    }
    effects.draw(pen, points, theme.ink, passedMs)
  }
}
