/** Turns the keyboard, the mouse and a touch stick into the game's input. */
import { angleOf } from "../physics.ts"
import type { Input, Point } from "../schemas.ts"

/** It appears where a finger comes down. */
export interface Stick {
  readonly pointerId: number
  readonly from: Point
  to: Point
}

const keys = {
  left: ["KeyA", "ArrowLeft"],
  right: ["KeyD", "ArrowRight"],
  up: ["KeyW", "ArrowUp"],
  down: ["KeyS", "ArrowDown"]
}

const angleBetween = (from: Point, { x, y }: Point, deadZonePixels: number) =>
  Math.hypot(x - from.x, y - from.y) > deadZonePixels ? angleOf(x - from.x, y - from.y) : null

export const watchControls = (canvas: HTMLElement, dashButton: HTMLElement, onInput: (input: Input) => void) => {
  const pressed = new Set<string>()
  const dashing = new Set<number>()
  let stick: Stick | null = null
  /** The heading of the mouse or the stick. */
  let pointed: number | null = null

  const send = () => {
    const held = (direction: keyof typeof keys) => Number(keys[direction].some((code) => pressed.has(code)))
    const [x, y] = [held("right") - held("left"), held("down") - held("up")]
    const hasKeys = x !== 0 || y !== 0
    if (hasKeys) pointed = null
    onInput({ heading: hasKeys ? angleOf(x, y) : pointed, dash: pressed.has("Space") || dashing.size > 0 })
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
  const release = ({ pointerId }: PointerEvent) => {
    dashing.delete(pointerId)
    if (stick?.pointerId === pointerId) stick = pointed = null
  }

  on(window, "keydown", (event) => {
    // A player who is caught in a dash still holds the key, which would press "Swim again".
    if (event.code === "Space" && event.repeat) event.preventDefault()
    pressed.add(event.code)
  })
  on(window, "keyup", ({ code }) => pressed.delete(code))
  on(window, "blur", () => [pressed, dashing].forEach((held) => held.clear()))
  on(dashButton, "pointerdown", ({ pointerId }) => dashing.add(pointerId))
  on(canvas, "contextmenu", (event) => event.preventDefault())
  on(canvas, "pointerdown", ({ pointerId, pointerType, x, y }) => {
    if (pointerType === "mouse" || stick !== null) dashing.add(pointerId)
    else stick = { pointerId, from: { x, y }, to: { x, y } }
  })
  on(canvas, "pointermove", ({ pointerId, pointerType, x, y }) => {
    // The camera keeps the player's shoal near the middle of the screen.
    if (pointerType === "mouse") pointed = angleBetween({ x: innerWidth / 2, y: innerHeight / 2 }, { x, y }, 24)
    else if (stick?.pointerId === pointerId) pointed = angleBetween(stick.from, stick.to = { x, y }, 8)
  })
  on(window, "pointerup", release)
  on(window, "pointercancel", release)
  // After a reload, the shoal still follows the input of the previous page.
  send()
  return { stick: () => stick }
}
