/** Turns the keyboard, the mouse and two touch sticks into the game's input. */
import { angleOf } from "../physics.ts"
import type { Input, Point } from "../schemas.ts"

interface Stick extends Point {
  readonly pointerId: number
  dx: number
  dy: number
}

export type Sticks = Record<string, Stick>

const keys = {
  left: ["KeyA", "ArrowLeft"],
  right: ["KeyD", "ArrowRight"],
  up: ["KeyW", "ArrowUp"],
  down: ["KeyS", "ArrowDown"]
}
const deadZonePixels = 10

const angleOfStick = (stick: Stick | undefined) =>
  stick && Math.hypot(stick.dx, stick.dy) > deadZonePixels ? angleOf(stick.dx, stick.dy) : null

export const watchControls = (canvas: HTMLElement, onInput: (input: Input) => void) => {
  const pressed = new Set<string>()
  /** A stick appears where a finger comes down: `move` on the left half of the screen, and `aim` on the right. */
  const sticks: Sticks = {}
  let aim = 0

  const send = () => {
    const held = (direction: keyof typeof keys) => Number(keys[direction].some((code) => pressed.has(code)))
    const [x, y] = [held("right") - held("left"), held("down") - held("up")]
    aim = angleOfStick(sticks.aim) ?? aim
    onInput({
      heading: x === 0 && y === 0 ? angleOfStick(sticks.move) : angleOf(x, y),
      aim,
      fire: pressed.has("Mouse") || pressed.has("Space") || sticks.aim !== undefined
    })
  }
  const on = <Type extends keyof WindowEventMap>(
    target: EventTarget,
    type: Type,
    change: (event: WindowEventMap[Type]) => void
  ) =>
    target.addEventListener(type, (event) => {
      change(event as WindowEventMap[Type])
      send()
    })
  const sideOf = ({ pointerId }: PointerEvent) =>
    Object.keys(sticks).find((side) => sticks[side].pointerId === pointerId) ?? "none"
  const release = (event: PointerEvent) =>
    event.pointerType === "mouse" ? pressed.delete("Mouse") : delete sticks[sideOf(event)]

  on(window, "keydown", ({ code }) => pressed.add(code))
  on(window, "keyup", ({ code }) => pressed.delete(code))
  on(window, "blur", () => pressed.clear())
  on(canvas, "pointerdown", ({ pointerId, pointerType, x, y }) => {
    if (pointerType === "mouse") pressed.add("Mouse")
    else sticks[x < innerWidth / 2 ? "move" : "aim"] = { pointerId, x, y, dx: 0, dy: 0 }
  })
  on(window, "pointermove", (event) => {
    const stick = sticks[sideOf(event)]
    // The player's ship is always in the middle of the screen.
    if (event.pointerType === "mouse") aim = angleOf(event.x - innerWidth / 2, event.y - innerHeight / 2)
    else if (stick !== undefined) Object.assign(stick, { dx: event.x - stick.x, dy: event.y - stick.y })
  })
  on(window, "pointerup", release)
  on(window, "pointercancel", release)
  // After a reload, the ship still follows the input of the previous page.
  send()
  return { sticks }
}
