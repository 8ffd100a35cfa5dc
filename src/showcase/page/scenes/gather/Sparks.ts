/** Gather's particle effects: shards and a ring for a collected gem, confetti for a won round. */
import { Effects } from "../Effects.ts"
import type { Look } from "./textures.ts"

const piecesMax = 320

export class Sparks extends Effects<Look> {
  constructor(look: Look) {
    super(look, piecesMax, 35)
  }

  /** The effect for a gem collected by the player with this colour. */
  pickUp(x: number, y: number, color: string, own: boolean): void {
    const { calm, theme: { gold } } = this.look
    if (calm) return
    const size = [this.unit(0.25), this.unit(own ? 0.95 : 0.7)] as const
    this.toss("halo", x, y, gold, this.depth, { livesMs: 380, size })
    const count = own ? 10 : 7
    for (let i = 0; i < count; i++) {
      const angle = (i / count) * 2 * Math.PI + (i % 2) * 0.3
      const speed = 90 + 60 * ((i * 7) % 3)
      this.toss("chip", x, y, i % 3 === 0 ? color : gold, this.depth, {
        livesMs: 460,
        vx: Math.cos(angle) * speed,
        vy: Math.sin(angle) * speed,
        drag: 0.02,
        spin: 300,
        size: [this.unit(1), this.unit(0.2)]
      })
    }
  }

  /** The effect for a collision with a dashing player. */
  bump(x: number, y: number, color: string): void {
    if (this.look.calm) return
    this.toss("halo", x, y, color, this.depth, { livesMs: 420, size: [this.unit(0.4), this.unit(1.3)] })
    for (let i = 0; i < 8; i++) {
      const angle = (i / 8) * 2 * Math.PI
      this.toss("chip", x, y, color, this.depth, {
        livesMs: 380,
        vx: Math.cos(angle) * 170,
        vy: Math.sin(angle) * 170,
        drag: 0.02,
        size: [this.unit(0.9), this.unit(0.2)]
      })
    }
  }

  /** The trail of a dash. */
  trail(x: number, y: number, color: string): void {
    if (this.look.calm) return
    this.toss("chip", x, y, color, 18, { livesMs: 260, alpha: 0.5, size: [this.unit(2.6), this.unit(0.6)] })
  }

  /** Floating text above a position. */
  word(text: string, x: number, y: number): void {
    const { cssScale, theme: { field, ink } } = this.look
    const fontSize = Math.max(17, 16 / cssScale)
    const style = { fontSize, color: ink, stroke: field, strokeThickness: fontSize * 0.3 }
    this.rise(text, x, y, style, { livesMs: 800, vy: -34 }).setOrigin(0.5, 1)
  }

  confetti(colors: ReadonlyArray<string>, many: number): void {
    if (this.look.calm) return
    for (let i = 0; i < many; i++) {
      const x = this.chance() * this.look.width
      const y = -10 - this.chance() * 160
      this.toss("chip", x, y, colors[i % colors.length] ?? "#ffffff", this.depth, {
        livesMs: 2600,
        vx: (this.chance() - 0.5) * 60,
        vy: 110 + this.chance() * 120,
        gravity: 30,
        drag: 0.8,
        spin: (this.chance() - 0.5) * 700,
        size: [this.unit(0.8 + this.chance() * 0.7), this.unit(0.8)]
      })
    }
  }
}
