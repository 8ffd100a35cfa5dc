/** Pong's victory screen. */
import { toNumber } from "../painting.ts"
import { tint } from "../tint.ts"
import { VictoryScreen } from "../VictoryScreen.ts"
import type { Look } from "./look.ts"

/** High enough to leave the lower part of the field to the rematch card. */
const titleAt = 0.27

export class Victory extends VictoryScreen<Look> {
  private won = { title: "", color: "#ffffff" }

  constructor(look: Look) {
    super(look, 480, 76)
    this.below.setFontStyle("")
    this.hide()
  }

  override restyle(look: Look): void {
    super.restyle(look)
    const { board: { height, width }, cssScale, scale, theme } = look
    this.veil.setPosition(width / 2, height / 2).setSize(width + 40, height + 40)
      .setFillStyle(toNumber(theme.page))
    this.below.setResolution(scale).setFontSize(Math.max(18, 13 / cssScale)).setColor(theme.ink)
    this.writeTitle(this.won.title, this.won.color, width)
  }

  show(title: string, below: string, color: string, nowMs: number): void {
    this.shownAtMs ??= nowMs
    this.won = { title, color }
    tint(this.shine, color)
    this.below.setText(below)
    this.writeTitle(title, color, this.look.board.width)
  }

  update(nowMs: number): void {
    if (this.shownAtMs === null) return
    const { board: { height, width }, scale } = this.look
    const { breath, out, share } = this.progress(this.shownAtMs, nowMs)
    for (const part of this.parts) part.setVisible(true)
    this.veil.setAlpha(0.62 * out)
    this.shine.setPosition(width / 2, height * titleAt).setAlpha(0.42 * out).setScale(
      (9 + breath * 6) / scale,
      (3.6 + breath * 3) / scale
    )
    this.title.setPosition(width / 2, height * titleAt).setAlpha(out).setScale(1.5 - 0.5 * out + breath * 0.3)
    this.below.setPosition(width / 2, height * titleAt + 56).setAlpha(Math.max(0, share * 2 - 1))
  }
}
