/** Draws the sea on a 2D canvas. */
import { canCatch, isAlive, isDashing, isStingable, radiusOf, rules, sightOf } from "../physics.ts"
import type { Jelly, Plankton, Point, Shoal } from "../schemas.ts"
import { Camera } from "./camera.ts"
import type { Stick } from "./controls.ts"
import { animate, type School, traceFish } from "./fish.ts"
import { hueOf, nameOf } from "./names.ts"
import { middle, sceneOf, type SeaFrame } from "./scene.ts"

const dark = matchMedia("(prefers-color-scheme: dark)")
const themes = {
  dark: { shore: "#020b16", water: "#06243b", reef: "#1a7a9c12", ink: "#e6fbff", lightness: 66 },
  light: { shore: "#f3e5c0", water: "#d5f3f0", reef: "#1aa5b812", ink: "#083344", lightness: 40 }
}
const rings = { danger: "#f43f5e", prey: "#16b371" }
const reefSpacing = 400

/** Returns a function that draws one frame. */
export const painter = (canvas: HTMLCanvasElement) => {
  const pen = canvas.getContext("2d", { alpha: false })!
  const camera = new Camera()
  let schools = new Map<number, School>()
  let theme = themes.dark
  let nowMs = 0

  const tint = (hue: number, alpha = 1) => `hsl(${hue} 85% ${theme.lightness}% / ${alpha})`
  const fill = (color: string, trace: () => void) => {
    pen.beginPath()
    trace()
    pen.fillStyle = color
    pen.fill()
  }
  const stroke = (color: string, dashes: Array<number>, trace: () => void) => {
    pen.beginPath()
    trace()
    pen.strokeStyle = color
    pen.setLineDash(dashes)
    pen.stroke()
  }
  const circle = ({ x, y }: Point, radius: number) => () => pen.arc(x, y, radius, 0, 2 * Math.PI)

  const drawReef = ({ x, y }: Point) => {
    const seed = 1000 * Math.sin(x * 12.9 + y * 78.2)
    for (const size of [190, 130, 70]) {
      fill(theme.reef, () => {
        for (let angle = 0; angle < 2 * Math.PI; angle += Math.PI / 32) {
          const out = size *
            (0.9 + Math.sin(seed * 3) / 4 + Math.sin(2 * angle + seed) / 6 + Math.sin(5 * angle - seed) / 16)
          pen.lineTo(x + 90 * Math.sin(seed) + out * Math.cos(angle), y + 90 * Math.cos(seed) + out * Math.sin(angle))
        }
      })
    }
  }

  const drawWater = () => {
    fill(theme.water, () => pen.rect(0, 0, rules.size, rules.size))
    for (let x = reefSpacing; x < rules.size; x += reefSpacing) {
      for (let y = reefSpacing; y < rules.size; y += reefSpacing) if (camera.shows({ x, y }, 360)) drawReef({ x, y })
    }
    stroke(tint(190, 0.6), [], () => pen.rect(0, 0, rules.size, rules.size))
  }

  const drawPlankton = ({ id, worth, x, y }: Plankton) => {
    const at = { x: x + 3 * Math.sin(nowMs / 900 + id), y: y + 3 * Math.cos(nowMs / 1100 + 2 * id) }
    const [hue, radius] = worth > 1 ? [40, 7] : [130 + Math.abs(id) % 4 * 25, 3.2]
    fill(tint(hue, 0.15), circle(at, radius * (2.2 + Math.sin(nowMs / 350 + id) / 3)))
    fill(tint(hue), circle(at, radius))
  }

  const drawJelly = ({ id, x, y }: Jelly, isDanger: boolean) => {
    const pulse = Math.sin(nowMs / 450 + id)
    stroke(tint(300, 0.5), [], () => {
      for (let arm = -18; arm <= 18; arm += 9) {
        pen.moveTo(x + arm, y)
        for (let down = 4; down < 42 - Math.abs(arm) / 2; down += 4) {
          pen.lineTo(x + arm + Math.sin(down / 6 - nowMs / 300 + arm) * down / 9, y + down)
        }
      }
    })
    for (const size of [30, 20]) {
      fill(tint(300, 0.38), () => {
        pen.ellipse(x, y - 4, size + 2 * pulse, size - 2 * pulse, 0, Math.PI, 0)
        pen.ellipse(x, y - 4, size + 2 * pulse, size / 5, 0, 0, Math.PI)
      })
    }
    if (isDanger) stroke(rings.danger, [9, 8], circle({ x, y }, rules.jellyRadius))
  }

  const drawShoal = (shoal: Shoal, { fish: [leader, ...others], radius }: School) => {
    const hue = hueOf(shoal.id)
    const wag = (index: number) => Math.sin(nowMs / (isDashing(shoal) ? 35 : 90) + index) / 5
    const size = Math.max(7, radius / 13)
    fill(tint(hue, 0.1), circle(shoal, radius))
    if (isDashing(shoal)) {
      stroke(tint(hue, 0.25), [], () => {
        for (const { angle, x, y } of others) {
          pen.moveTo(x, y)
          pen.lineTo(x - 40 * Math.cos(angle), y - 40 * Math.sin(angle))
        }
      })
    }
    others.forEach((fish, index) => fill(tint(hue + index % 3 * 12), () => traceFish(pen, fish, size, wag(index))))
    fill(theme.ink, () => traceFish(pen, leader, 1.6 * size, wag(0)))
  }

  const drawRing = (shoal: Shoal, { radius }: School, me: Shoal) => {
    const shield = 2 * Math.PI * shoal.shieldTicks / rules.shieldTicks
    if (shield > 0) stroke(theme.ink, [], () => pen.arc(shoal.x, shoal.y, radius + 4, 0, shield))
    else if (canCatch(shoal, me)) stroke(rings.danger, [9, 8], circle(shoal, radius))
    else stroke(canCatch(me, shoal) ? rings.prey : tint(hueOf(shoal.id), 0.3), [], circle(shoal, radius))
  }

  const drawStick = ({ from, to }: Stick) => {
    const share = 44 / Math.max(44, Math.hypot(to.x - from.x, to.y - from.y))
    fill(`${theme.ink}18`, circle(from, 52))
    fill(`${theme.ink}55`, circle({ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }, 22))
  }

  return (frame: SeaFrame, stick: Stick | null) => {
    const { jellies, me, plankton, shoals } = sceneOf(frame)
    const density = Math.min(devicePixelRatio, 2)
    const [width, height] = [Math.round(innerWidth * density), Math.round(innerHeight * density)]
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height })
    theme = dark.matches ? themes.dark : themes.light
    nowMs = frame.nowMs
    camera.follow(me ?? middle, me ? sightOf(me) : rules.sight, frame.passedMs)
    schools = new Map(shoals.map((one) => [one.id, animate(schools.get(one.id), one, shoals, nowMs, frame.passedMs)]))

    fill(theme.shore, () => pen.rect(0, 0, width, height))
    const scale = density * camera.zoom
    pen.setTransform(scale, 0, 0, scale, width / 2 - camera.x * scale, height / 2 - camera.y * scale)
    const font = `700 ${Math.round(13 / camera.zoom)}px system-ui, sans-serif`
    Object.assign(pen, { font, lineWidth: 2.5, lineCap: "round", textAlign: "center" })
    drawWater()
    for (const one of plankton) if (camera.shows(one, 24)) drawPlankton(one)
    for (const shoal of shoals.filter((one) => camera.shows(one, radiusOf(one) + 60))) {
      const school = schools.get(shoal.id)!
      pen.globalAlpha = school.opacity
      drawShoal(shoal, school)
      if (me === null) continue
      if (isAlive(me)) drawRing(shoal, school, me)
      const crown = frame.view.leaders[0]?.id === shoal.id ? "★ " : ""
      pen.fillStyle = theme.ink
      pen.fillText(`${crown}${nameOf(shoal.id, frame.players)} · ${shoal.fish}`, shoal.x, shoal.y - school.radius - 12)
    }
    pen.globalAlpha = 1
    for (const jelly of jellies) drawJelly(jelly, me !== null && isStingable(me))
    pen.setTransform(density, 0, 0, density, 0, 0)
    if (stick !== null && me !== null) drawStick(stick)
    pen.resetTransform()
  }
}
