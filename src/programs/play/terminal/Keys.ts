/**
 * Parses keyboard input. Terminals that support the kitty keyboard protocol also report key releases. Others report
 * only presses, so a direction is held until the opposite key or the space bar is pressed.
 */

/** `away` is not a key: it means that the terminal lost focus. */
export type KeyName = "up" | "down" | "left" | "right" | "enter" | "space" | "escape" | "interrupt" | "away" | string

export interface Key {
  readonly name: KeyName
  readonly action: "press" | "release"
}

/** The terminal's confirmation that it reports key releases. */
export interface Answer {
  readonly name: "releases"
}

/** Enables release and focus reports and asks whether releases are supported. The second sequence undoes that. */
export const askForReleases = "\u001b[>11u\u001b[?u\u001b[?1004h"
export const askForNoReleases = "\u001b[?1004l\u001b[<u"

const arrows: Readonly<Record<string, KeyName>> = { A: "up", B: "down", C: "right", D: "left", O: "away" }
const codes: Readonly<Record<number, KeyName>> = { 3: "interrupt", 10: "enter", 13: "enter", 27: "escape", 32: "space" }
const ctrl = 4

const named = (code: number, modifiers: number): KeyName =>
  codes[code] ?? (code === 99 && (modifiers & ctrl) !== 0 ? "interrupt" : String.fromCodePoint(code).toLowerCase())

const escape = "\u001b"

/** Matches a CSI sequence (ECMA-48, 5.4), an SS3 arrow key (VT220) or any single character. */
const words = new RegExp(`${escape}\\[([?<>]?)([\\d;:]*)([A-Za-z~])|${escape}O([A-D])|.`, "gsu")

const keyOf = ([word, prefix, parameters = "", final, old]: RegExpExecArray): Key | Answer | null => {
  if (old !== undefined) return { name: arrows[old]!, action: "press" }
  if (final === undefined) return { name: named(word.codePointAt(0)!, 0), action: "press" }
  if (prefix !== "") return prefix === "?" && final === "u" ? { name: "releases" } : null
  const [first = "", second = ""] = parameters.split(";")
  const [modifiers = "1", event = "1"] = second.split(":")
  const name = final === "u" ? named(Number(first.split(":")[0]), Number(modifiers) - 1) : arrows[final]
  return name === undefined ? null : { name, action: event === "3" ? "release" : "press" }
}

/** The keys in a chunk of input. Other sequences are ignored. */
export const parse = (chunk: string): ReadonlyArray<Key | Answer> =>
  Array.from(chunk.matchAll(words), keyOf).filter((one) => one !== null)

/** The direction of each key. */
const pushes: Readonly<Record<string, readonly [dx: number, dy: number]>> = {
  up: [0, -1],
  w: [0, -1],
  k: [0, -1],
  down: [0, 1],
  s: [0, 1],
  j: [0, 1],
  left: [-1, 0],
  a: [-1, 0],
  h: [-1, 0],
  right: [1, 0],
  d: [1, 0],
  l: [1, 0]
}

type Step = -1 | 0 | 1

/** The direction that the keys currently indicate. */
export class Direction {
  dx: Step = 0
  dy: Step = 0
  /** Whether the terminal reports key releases. */
  releases = false
  private readonly held = new Set<string>()

  /** Returns true if the key affects the direction. */
  press({ action, name }: Key): boolean {
    // Keys released in another window are not reported.
    if (name === "away") {
      this.held.clear()
      this.dx = this.dy = 0
      return true
    }
    if (name === "space") {
      if (!this.releases) this.dx = this.dy = 0
      return !this.releases
    }
    const push = pushes[name]
    if (push === undefined) return false
    if (this.releases) {
      if (action === "press") this.held.add(name)
      else this.held.delete(name)
      const sum = (axis: 0 | 1) => Math.sign([...this.held].reduce((all, key) => all + pushes[key]![axis], 0)) as Step
      this.dx = sum(0)
      this.dy = sum(1)
      return true
    }
    // The opposite direction first stops the movement.
    const next = (now: Step, pushed: number): Step => pushed === 0 ? 0 : now === -pushed ? 0 : pushed as Step
    this.dx = next(this.dx, push[0])
    this.dy = next(this.dy, push[1])
    return true
  }
}
