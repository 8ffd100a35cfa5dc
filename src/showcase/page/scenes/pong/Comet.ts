/** The ball: a glow with a trail, in the colour of the player who last hit it. */
import { Part } from "../Part.ts"
import { tint } from "../tint.ts"
import type { Look } from "./look.ts"

const dots = 26
/** The age of the trail's end. */
const trailMs = 190
/** The ball's minimum size in CSS pixels, for small screens. */
const cssSizeMin = 7

interface Was {
  readonly x: number
  readonly y: number
  readonly atMs: number
}

export class Comet extends Part<Look> {
  private readonly trail = Array.from({ length: dots }, () => this.light("dot", this.look.theme.ink, 5))
  private readonly halo = this.light("glow", this.look.theme.ink, 13)
  private readonly core = this.picture("core", 14)
  private past: Array<Was> = []
  private shownSinceMs: number | null = null

  constructor(look: Look) {
    super(look)
    this.hide()
  }

  /** `heat` is the ball's speed, from 0 to 1. */
  update(x: number, y: number, color: string, heat: number, nowMs: number): void {
    const { calm, cssScale, scale } = this.look
    this.shownSinceMs ??= nowMs
    const came = calm ? 1 : Math.min(1, (nowMs - this.shownSinceMs) / 260)
    const size = Math.max(1, cssSizeMin / (10 * cssScale)) / scale
    const grown = came * (2 - came) * size
    this.core.setVisible(true).setPosition(x, y).setScale(grown)
    tint(this.halo, color).setVisible(true).setPosition(x, y).setScale(grown * (0.95 + heat * 0.55))
    const last = this.past.at(-1)
    // Draw no trail across a jump.
    if (last !== undefined && Math.abs(last.x - x) + Math.abs(last.y - y) > 160) this.past = []
    this.past = this.past.filter(({ atMs }) => nowMs - atMs < trailMs * 1.5)
    this.past.push({ x, y, atMs: nowMs })
    for (const [index, dot] of this.trail.entries()) {
      const share = (index + 1) / dots
      const was = calm ? null : this.at(nowMs - share * trailMs)
      dot.setVisible(was !== null)
      if (was === null) continue
      const left = 1 - share
      tint(dot, color)
        .setPosition(was.x, was.y)
        .setAlpha(left * left * (0.5 + 0.35 * heat))
        .setScale(size * (0.25 + 0.62 * left))
    }
  }

  hide(): void {
    this.past = []
    this.shownSinceMs = null
    for (const image of [this.core, this.halo, ...this.trail]) image.setVisible(false)
  }

  /** Where the ball was drawn at a given time, or null if it was hidden. */
  private at(ms: number): { readonly x: number; readonly y: number } | null {
    for (let index = this.past.length - 1; index > 0; index--) {
      const from = this.past[index - 1]!
      const to = this.past[index]!
      if (from.atMs > ms) continue
      const share = to.atMs === from.atMs ? 1 : Math.min(1, (ms - from.atMs) / (to.atMs - from.atMs))
      return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
    }
    return null
  }
}
