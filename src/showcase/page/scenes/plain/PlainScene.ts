/**
 * The fallback scene for games without one. It uses only the view and the input schema: objects with a position are
 * drawn on a field, the rest is shown as text, and each possible input gets a button.
 */
import type { Frame, MountedScene, SceneModule, Stage } from "../../../../browser/scene/Scene.ts"
import { roundRect } from "../../../diagram/roundRect.ts"
import { words } from "../../words/words.ts"
import { type Action, choicesOf, type InputSchema, steering, wordOf } from "./choices.ts"
import { type Field, fieldIn, including, saysSize, scoresIn, type Thing, thingsIn } from "./things.ts"

/** An object's size as a fraction of the field's shorter side. */
const thingShare = 0.055
/** The minimum interval between updates of the text. */
const wordsEveryMs = 120

const make = <Name extends keyof HTMLElementTagNameMap>(
  parent: HTMLElement,
  name: Name,
  className: string
): HTMLElementTagNameMap[Name] => {
  const element = parent.appendChild(document.createElement(name))
  element.className = className
  return element
}

/** Renders a value as nested lists and tables. */
const write = (parent: HTMLElement, value: unknown, nameOf: (key: string) => string): void => {
  if (typeof value !== "object" || value === null) {
    make(parent, "span", "plain-value").textContent = String(value)
    return
  }
  if (Array.isArray(value)) {
    const list = make(parent, "ul", "plain-list")
    for (const one of value) write(make(list, "li", "plain-item"), one, nameOf)
    return
  }
  const table = make(parent, "dl", "plain-table")
  for (const [key, one] of Object.entries(value)) {
    make(table, "dt", "plain-name").textContent = nameOf(key)
    write(make(table, "dd", "plain-entry"), one, nameOf)
  }
}

const isEmpty = (value: unknown): boolean =>
  typeof value === "object" && value !== null && Object.keys(value).length === 0

/** Strips from a view what is shown elsewhere: the drawn objects, the field's size and the scores. */
const withoutThings = (view: unknown): unknown => {
  if (typeof view !== "object" || view === null) return view
  if (Array.isArray(view)) return thingsIn(view).length > 0 ? undefined : view
  const isField = saysSize(view)
  const rest = Object.entries(view).flatMap(([key, value]) => {
    const isSize = isField && (key === "width" || key === "height")
    const isShown = isSize || thingsIn(value).length > 0 || scoresIn(value).length > 0
    const left = isShown ? undefined : withoutThings(value)
    return left === undefined || isEmpty(left) ? [] : [[key, left] as const]
  })
  return Object.fromEntries(rest)
}

class Drawing {
  private field: Field | null = null

  constructor(private readonly canvas: HTMLCanvasElement, private readonly stage: Stage) {}

  draw(things: ReadonlyArray<Thing>, { players, points, seat, view }: Frame): void {
    const { canvas, stage } = this
    const { clientHeight: height, clientWidth: width } = canvas
    const density = Math.min(3, devicePixelRatio)
    canvas.width = width * density
    canvas.height = height * density
    this.field = including(this.field ?? fieldIn(view), things)
    const pen = canvas.getContext("2d")
    if (pen === null || this.field === null) return
    const { gold, ink } = stage.theme()
    const size = thingShare * Math.min(width, height)
    const { bottom, left, right, top } = this.field
    const scale = Math.min(
      (width - 4 * size) / Math.max(1, right - left),
      (height - 4 * size) / Math.max(1, bottom - top)
    )
    pen.scale(density, density)
    pen.font = `600 ${Math.max(11, size * 0.6)}px system-ui, sans-serif`
    pen.textAlign = "center"
    for (const thing of things) {
      const [x, y] = points[thing.seat === null ? thing.name : `${thing.seat}`] ?? thing.at
      const player = thing.seat === null ? undefined : players.get(thing.seat)
      const place = { x: 2 * size + (x - left) * scale, y: 2 * size + (y - top) * scale }
      pen.fillStyle = player?.color ?? gold
      pen.beginPath()
      roundRect(pen, place.x - size / 2, place.y - size / 2, size, size, size * (player === undefined ? 0.5 : 0.25))
      pen.fill()
      if (thing.seat !== null && thing.seat === seat) {
        pen.lineWidth = 2.5
        pen.strokeStyle = ink
        pen.stroke()
      }
      pen.fillStyle = ink
      if (player !== undefined) pen.fillText(player.name, place.x, place.y - size * 0.8)
    }
  }
}

/** Adds a button for each action. Directions come from the keyboard, touch or a gamepad. */
const controls = (parent: HTMLElement, stage: Stage, choices: ReadonlyArray<unknown> | null): () => void => {
  if (choices === null) {
    make(parent, "p", "plain-note").textContent = words.scenes.needsScene
    return () => {}
  }
  const steered = steering(choices)
  const actions = steered?.actions ?? choices.map((choice) => ({ word: wordOf(choice), input: () => choice }))
  const does = ({ input }: Action) => (): void =>
    stage.input.set(input(stage.input.direction.dx, stage.input.direction.dy))
  if (actions.length > 0) {
    const buttons = make(parent, "div", "plain-buttons")
    for (const action of actions) {
      const button = make(buttons, "button", "secondary")
      button.type = "button"
      button.textContent = action.word
      button.addEventListener("click", does(action))
    }
  }
  const ends = [
    ...(steered === null ? [] : [stage.input.onDirection(({ dx, dy }) => stage.input.set(steered.steer(dx, dy)))]),
    ...(actions.length === 1 ? [stage.input.onPress(does(actions[0]!))] : [])
  ]
  return () => ends.forEach((end) => end())
}

const mount = (choices: ReadonlyArray<unknown> | null) => (stage: Stage): MountedScene => {
  const place = make(stage.parent, "div", "plain")
  const canvas = make(place, "canvas", "plain-field")
  const text = make(place, "div", "plain-words")
  const end = controls(place, stage, choices)
  const drawing = new Drawing(canvas, stage)
  let written = ""
  let writtenAtMs = -Infinity
  return {
    update: (frame) => {
      const things = thingsIn(frame.view)
      canvas.hidden = things.length === 0
      if (things.length > 0) drawing.draw(things, frame)
      if (frame.nowMs - writtenAtMs < wordsEveryMs) return
      writtenAtMs = frame.nowMs
      const rest = withoutThings(frame.view)
      const names = [...frame.players.values()].map(({ name }) => name).join()
      const news = JSON.stringify([rest, names])
      if (news === written) return
      written = news
      text.replaceChildren()
      write(text, rest, (key) => /^\d+$/.test(key) ? frame.players.get(Number(key))?.name ?? key : key)
    },
    destroy: () => {
      end()
      place.remove()
    }
  }
}

/** `input` is the JSON Schema of the game's input, or null if it cannot be expressed as one. */
export const plainScene = (name: string, input: InputSchema | null): SceneModule => {
  const choices = input === null ? null : choicesOf(input)
  const steered = choices === null ? null : steering(choices)
  return {
    game: { name },
    hands: choices !== null && steered === null ? "pointing" : "directions",
    ...(choices !== null && steered === null &&
      { keys: choices.length === 1 ? words.scenes.press : words.scenes.choose }),
    ...(steered?.actions.length === 1 && { press: steered.actions[0]!.word }),
    track: (view) =>
      Object.fromEntries(thingsIn(view).map(({ at, name, seat }) => [seat === null ? name : `${seat}`, at])),
    standings: (view) => scoresIn(view).map((score) => ({ ...score, gamesWon: 0 })),
    mount: mount(choices)
  }
}
