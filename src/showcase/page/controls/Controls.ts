/** Combines the arrow keys, WASD, a virtual thumbstick and gamepads into one direction and one button. */
import type { Direction, SceneInput } from "../../../browser/scene/Scene.ts"
import { deadZone, idle, octant, Pads, type Pushed, still } from "./Pads.ts"

/** Keyed by physical position, so that WASD works on every keyboard layout. */
const keys: { readonly [code: string]: readonly [dx: number, dy: number] } = {
  ArrowLeft: [-1, 0],
  KeyA: [-1, 0],
  ArrowRight: [1, 0],
  KeyD: [1, 0],
  ArrowUp: [0, -1],
  KeyW: [0, -1],
  ArrowDown: [0, 1],
  KeyS: [0, 1]
}

/** Some browsers throw here on pages that are not served over HTTPS. */
const gamepads = (): ReadonlyArray<Gamepad | null> => {
  try {
    return navigator.getGamepads()
  } catch {
    return []
  }
}

const isField = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.closest("input, select, textarea, [role=dialog]") !== null)

/** The thumbstick's position in CSS pixels. */
export interface Thumb {
  readonly x: number
  readonly y: number
  /** The knob's offset from the centre of the stick. */
  readonly dx: number
  readonly dy: number
}

/** The knob's maximum offset, in CSS pixels. */
export const stickRadius = 44

export class Controls implements Pick<SceneInput, "direction" | "onDirection" | "onPress"> {
  direction: Direction = still
  /** Called when the thumbstick moves, or with null when it is released. */
  onThumb: (thumb: Thumb | null) => void = () => {}

  private readonly pressed = new Set<string>()
  private readonly directionListeners = new Set<(direction: Direction) => void>()
  private readonly pressListeners = new Set<() => void>()
  private touch: { readonly id: number; readonly x: number; readonly y: number; readonly direction: Direction } | null =
    null
  private readonly pads = new Pads()
  private pad: Pushed = idle
  /** Whether the page has focus. Without it, gamepads are not read and key releases are not reported. */
  private hasFocus = document.hasFocus()

  /** `isPlaying` returns whether keys currently control the game. */
  constructor(private readonly isPlaying: () => boolean) {
    addEventListener("keydown", this.keyDown)
    addEventListener("keyup", this.keyUp)
    addEventListener("click", this.dropFocus, true)
    addEventListener("focus", () => this.look(true))
    addEventListener("blur", () => this.look(false))
    document.addEventListener("visibilitychange", () => this.look(document.hasFocus()))
    // The browser does not report keys that are released while a context menu is open.
    addEventListener("contextmenu", (event) => event.defaultPrevented || this.releaseAll())
  }

  onDirection = (listener: (direction: Direction) => void): () => void => {
    this.directionListeners.add(listener)
    return () => void this.directionListeners.delete(listener)
  }

  onPress = (listener: () => void): () => void => {
    this.pressListeners.add(listener)
    return () => void this.pressListeners.delete(listener)
  }

  /** Listens for touches on an element. Returns a function that stops listening. */
  surface(element: HTMLElement): () => void {
    const down = (event: PointerEvent): void => {
      if (event.pointerType === "mouse" || !this.isPlaying() || isControl(event.target)) return
      // The first finger steers, and a second one presses the button.
      if (this.touch !== null) return this.press()
      element.setPointerCapture(event.pointerId)
      this.touch = { id: event.pointerId, x: event.clientX, y: event.clientY, direction: still }
      this.onThumb({ x: event.clientX, y: event.clientY, dx: 0, dy: 0 })
      this.press()
    }
    const move = (event: PointerEvent): void => {
      if (this.touch?.id !== event.pointerId) return
      const x = event.clientX - this.touch.x
      const y = event.clientY - this.touch.y
      const length = Math.hypot(x, y)
      const reach = Math.min(1, stickRadius / Math.max(1, length))
      const direction = length < stickRadius * deadZone ? still : octant(x, y)
      this.touch = { ...this.touch, direction }
      this.onThumb({ x: this.touch.x, y: this.touch.y, dx: x * reach, dy: y * reach })
      this.update()
    }
    const up = (event: PointerEvent): void => {
      if (this.touch?.id !== event.pointerId) return
      this.touch = null
      this.onThumb(null)
      this.update()
    }
    const stop = (event: Event): void => {
      if (this.isPlaying()) event.preventDefault()
    }
    const ending = new AbortController()
    const { signal } = ending
    element.addEventListener("pointerdown", down, { signal })
    element.addEventListener("pointermove", move, { signal })
    element.addEventListener("pointerup", up, { signal })
    element.addEventListener("pointercancel", up, { signal })
    element.addEventListener("lostpointercapture", up, { signal })
    element.addEventListener("contextmenu", stop, { signal })
    return () => ending.abort()
  }

  /** Call once per frame: gamepads have to be polled. */
  poll(nowMs: number): void {
    const before = this.pad
    this.pad = this.hasFocus ? this.pads.read(gamepads(), nowMs) : idle
    if (this.pad.pressed && !before.pressed) this.press()
    this.update()
  }

  private press(): void {
    for (const listener of this.pressListeners) listener()
  }

  private readonly keyDown = (event: KeyboardEvent): void => {
    // macOS does not report other key releases while Cmd is held.
    if (event.key === "Meta") this.releaseAll()
    if (event.ctrlKey || event.metaKey || event.altKey || isField(event.target) || !this.isPlaying()) return
    if ((event.code === "Space" || event.code === "Enter") && !event.repeat && !isControl(event.target)) this.press()
    if (keys[event.code] === undefined) return
    event.preventDefault()
    this.pressed.add(event.code)
    this.update()
  }

  /** A clicked button would keep the focus and take the next Space. One that is pressed by a key keeps it. */
  private readonly dropFocus = (event: MouseEvent): void => {
    const [target] = event.composedPath()
    if (event.detail === 0 || !(target instanceof Element) || !this.isPlaying() || target.closest("dialog")) return
    target.closest<HTMLElement>("button, summary")?.blur()
  }

  private readonly keyUp = (event: KeyboardEvent): void => {
    if (this.pressed.delete(event.code)) this.update()
  }

  /** A change of focus releases all controls. */
  private look(hasFocus: boolean): void {
    this.hasFocus = hasFocus
    this.pad = idle
    this.releaseAll()
  }

  /** Releases all controls, for when their release events may never come. Keys that are still held will repeat. */
  private readonly releaseAll = (): void => {
    this.pressed.clear()
    this.touch = null
    this.onThumb(null)
    this.update()
  }

  private update(): void {
    let x = 0
    let y = 0
    for (const code of this.pressed) {
      x += keys[code]![0]
      y += keys[code]![1]
    }
    const byKeys = { dx: Math.sign(x), dy: Math.sign(y) } as Direction
    const sources = [byKeys, this.touch?.direction ?? still, this.pad.direction]
    const next = sources.find(({ dx, dy }) => dx !== 0 || dy !== 0) ?? still
    if (next.dx === this.direction.dx && next.dy === this.direction.dy) return
    this.direction = next
    for (const listener of this.directionListeners) listener(next)
  }
}

const isControl = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest("button, a, input, select, summary") !== null
