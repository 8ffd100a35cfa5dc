/** Turns the keyboard and the buttons on a touch screen into the game's input. */
import type { Input } from "../schemas.ts"

const keys: Record<string, string> = {
  KeyA: "left",
  ArrowLeft: "left",
  KeyD: "right",
  ArrowRight: "right",
  KeyW: "jump",
  ArrowUp: "jump",
  KeyS: "block",
  ArrowDown: "block",
  KeyJ: "quick",
  KeyX: "quick",
  KeyK: "heavy",
  KeyC: "heavy"
}

/** About one input is sent per tick, so a shorter tap could go unnoticed. */
const tapMsMin = 35

export const watchControls = (pad: HTMLElement, onInput: (input: Input) => void) => {
  /** The button that each key or finger holds. */
  const presses = new Map<string | number, { readonly button: string | undefined; readonly atMs: number }>()

  const send = () => {
    const held = (name?: string) => [...presses.values()].some(({ button }) => button === name)
    const move = held("left") === held("right") ? 0 : held("left") ? -1 : 1
    onInput({ move, jump: held("jump"), block: held("block"), quick: held("quick"), heavy: held("heavy") })
    for (const button of pad.querySelectorAll("button")) button.classList.toggle("held", held(button.dataset.button))
  }
  const press = (source: string | number, button: string | undefined) => {
    presses.set(source, { button, atMs: performance.now() })
    send()
  }
  const release = (source: string | number) => {
    const pressed = presses.get(source)
    if (pressed === undefined) return
    const end = () => presses.get(source) === pressed && presses.delete(source) && send()
    const leftMs = pressed.atMs + tapMsMin - performance.now()
    if (leftMs > 0) setTimeout(end, leftMs)
    else end()
  }
  /** A thumb can slide from one button to the next. */
  const touch = ({ buttons, pointerId, x, y }: PointerEvent) => {
    const button = (document.elementFromPoint(x, y) as HTMLElement | null)?.dataset.button
    if (buttons > 0 && button !== presses.get(pointerId)?.button) press(pointerId, button)
  }

  addEventListener("keydown", ({ code, repeat }) => code in keys && !repeat && press(code, keys[code]))
  addEventListener("keyup", ({ code }) => release(code))
  addEventListener("blur", () => [...presses.keys()].forEach(release))
  pad.addEventListener("pointerdown", touch)
  pad.addEventListener("pointermove", touch)
  pad.addEventListener("contextmenu", (event) => event.preventDefault())
  addEventListener("pointerup", ({ pointerId }) => release(pointerId))
  addEventListener("pointercancel", ({ pointerId }) => release(pointerId))
  // After a reload, the fighter still holds the buttons of the previous page.
  send()
}
