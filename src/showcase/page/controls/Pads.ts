/** Reads a direction and a button from polled gamepads. */
import type { Direction } from "../../../browser/scene/Scene.ts"

/** The part of the browser's `Gamepad` that is used here. */
export interface Pad {
  readonly index: number
  readonly mapping: string
  readonly axes: ReadonlyArray<number>
  readonly buttons: ReadonlyArray<{ readonly pressed: boolean }>
}

export interface Pushed {
  readonly direction: Direction
  readonly pressed: boolean
}

export const still: Direction = { dx: 0, dy: 0 }
export const idle: Pushed = { direction: still, pressed: false }

/** Stick deflections below this fraction are ignored. */
export const deadZone = 0.35
/** If a non-standard device's axes do not move for this long after it appears, their position counts as neutral. */
const restsAfterMs = 2_000

/** Snaps a vector to one of eight directions. */
export const octant = (x: number, y: number): Direction => {
  const across = Math.abs(x)
  const down = Math.abs(y)
  // tan 22.5°
  const narrow = 0.4142
  return {
    dx: across > down * narrow ? Math.sign(x) as Direction["dx"] : 0,
    dy: down > across * narrow ? Math.sign(y) as Direction["dy"] : 0
  }
}

/**
 * The first two axes are almost always a stick. On a wheel, the second may be a pedal that rests at full deflection.
 */
export class Pads {
  private readonly first = new Map<number, { readonly axes: readonly [number, number]; readonly atMs: number }>()
  private readonly moved = new Set<number>()

  read(pads: Iterable<Pad | null>, nowMs: number): Pushed {
    let x = 0
    let y = 0
    let pressed = false
    for (const pad of pads) {
      if (pad === null) continue
      const isStandard = pad.mapping === "standard"
      const button = (index: number): number => pad.buttons[index]?.pressed === true ? 1 : 0
      const [stickX, stickY] = this.stick(pad, isStandard, nowMs)
      const pushed = Math.hypot(stickX, stickY) >= deadZone
      x += (pushed ? stickX : 0) + (isStandard ? button(15) - button(14) : 0)
      y += (pushed ? stickY : 0) + (isStandard ? button(13) - button(12) : 0)
      pressed ||= button(0) === 1
    }
    return { direction: x === 0 && y === 0 ? still : octant(x, y), pressed }
  }

  private stick({ axes, index }: Pad, isStandard: boolean, nowMs: number): readonly [x: number, y: number] {
    const now = [axes[0] ?? 0, axes[1] ?? 0] as const
    if (isStandard || this.moved.has(index)) return now
    const first = this.first.get(index) ?? { axes: now, atMs: nowMs }
    this.first.set(index, first)
    if (now.some((value, axis) => Math.abs(value - first.axes[axis]!) >= deadZone)) this.moved.add(index)
    else if (nowMs - first.atMs >= restsAfterMs) return [0, 0]
    return now
  }
}
