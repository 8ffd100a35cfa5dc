/** The ribbon across the field that names the round's winner. */
import { displayFonts } from "../fonts.ts"
import { toNumber } from "../painting.ts"
import { Part } from "../Part.ts"
import type { Look } from "./textures.ts"

const height = 78
/** In field units. */
const titleSize = 40
const sweepMs = 320

/** Picks dark or light text, whichever is more legible on `color`. */
const lettersOn = (color: string): string => {
  const value = toNumber(color)
  const r = value >> 16
  const g = (value >> 8) & 255
  const b = value & 255
  return r * 0.299 + g * 0.587 + b * 0.114 > 150 ? "#1c1726" : "#fffdf6"
}

export class Ribbon extends Part<Look> {
  private readonly shadow = this.stripe(0x000000, 0.22).setDepth(60)
  private readonly band = this.stripe(0xffffff).setDepth(61)
  private readonly title = this.words(displayFonts, 62)
  private readonly below = this.words(displayFonts, 62, "")
  private shownAtMs: number | null = null
  private endedAtMs: number | null = null

  constructor(look: Look) {
    super(look)
    this.hide()
  }

  show(title: string, below: string, color: string, nowMs: number): void {
    const { scale, width } = this.look
    this.shownAtMs = nowMs
    this.endedAtMs = null
    const letters = lettersOn(color)
    this.band.setFillStyle(toNumber(color))
    this.title.setResolution(scale).setText(title.toUpperCase()).setColor(letters).setFontSize(titleSize)
    const wide = this.title.width
    if (wide > width - 60) this.title.setFontSize((titleSize * (width - 60)) / wide)
    this.below.setResolution(scale).setText(below).setColor(letters).setFontSize(17)
    if (this.below.width > width - 30) this.below.setFontSize((17 * (width - 30)) / this.below.width)
  }

  end(nowMs: number): void {
    if (this.shownAtMs !== null) this.endedAtMs ??= nowMs
  }

  update(nowMs: number): void {
    if (this.shownAtMs === null) return
    const came = this.look.calm ? 1 : Math.min(1, (nowMs - this.shownAtMs) / sweepMs)
    const went = this.endedAtMs === null ? 0 : Math.min(1, (nowMs - this.endedAtMs) / 220)
    if (went === 1) return this.hide()
    const share = 1 - (1 - came) ** 3
    const { width } = this.look
    const middle = this.look.height / 2
    this.band.y = middle
    this.shadow.y = middle + 4
    this.title.y = middle - 9
    this.below.y = middle + 24
    for (const part of [this.band, this.shadow]) {
      part.setVisible(true).setAngle(-3).setScale(share * width * 1.2 / part.width, 1 - went)
      part.x = width / 2 - (1 - share) * width * 0.6
    }
    this.shadow.setAlpha(0.22 * (1 - went))
    for (const text of [this.title, this.below]) {
      text.setVisible(true).setAngle(-3).setAlpha(Math.max(0, came * 2 - 1) * (1 - went)).setScale(1, 1 - went)
      text.x = width / 2 + (1 - share) * 40
    }
  }

  private stripe(color: number, alpha?: number) {
    return this.look.scene.add.rectangle(0, 0, this.look.width, height, color, alpha)
  }

  private hide(): void {
    this.shownAtMs = null
    this.endedAtMs = null
    for (const part of [this.band, this.shadow, this.title, this.below]) part.setVisible(false)
  }
}
