/** The headline, and the panel with the Raft term, leader and commit index and the latest game events. */
import type Phaser from "phaser"
import type { RaftianHappening } from "../../../games/raftian/Schemas.ts"
import { words } from "../../words/words.ts"
import { displayFonts, sansFonts } from "../fonts.ts"
import { blend, toNumber } from "../painting.ts"
import { Part } from "../Part.ts"
import { letters, type Look } from "./look.ts"
import { entry, type People, sentence, type Word } from "./sentences.ts"

/** A line of text in several colours. */
class Line {
  private readonly texts: Array<Phaser.GameObjects.Text> = []
  private shown = ""

  constructor(
    private readonly scene: Phaser.Scene,
    private readonly family: string,
    private readonly depth: number,
    private readonly style = "bold"
  ) {}

  /** Draws the text left-aligned or centred at a position. */
  write(
    words: ReadonlyArray<Word>,
    { align, alpha, ink, resolution, room, size, x, y }: {
      readonly x: number
      readonly y: number
      readonly align: "left" | "middle"
      readonly size: number
      readonly ink: string
      readonly alpha: number
      readonly resolution: number
      /** The maximum width. The text shrinks to fit. */
      readonly room: number
    }
  ): void {
    const shown = JSON.stringify([words, x, y, align, size, ink, resolution, room])
    if (shown !== this.shown) {
      this.shown = shown
      while (this.texts.length < words.length) {
        const text = this.scene.add.text(0, 0, "", { fontFamily: this.family, fontStyle: this.style })
        this.texts.push(text.setOrigin(0, 0.5).setDepth(this.depth))
      }
      for (const [index, text] of this.texts.entries()) {
        const word = words[index]
        text.setVisible(word !== undefined)
        if (word === undefined) continue
        const color = word.color === undefined ? ink : blend(word.color, "#ffffff", 0.3)
        text.setResolution(resolution).setFontSize(size).setColor(color).setText(word.text)
      }
      const used = this.texts.slice(0, words.length)
      const full = used.reduce((sum, { width }) => sum + width, 0)
      const shrunk = Math.min(1, room / Math.max(1, full))
      let at = align === "left" ? x : x - (full * shrunk) / 2
      for (const text of used) {
        text.setPosition(at, y).setScale(shrunk)
        at += text.width * shrunk
      }
    }
    for (const text of this.texts) text.setAlpha(alpha)
  }

  clear(): void {
    this.shown = ""
    for (const text of this.texts) text.setVisible(false)
  }
}

export interface Log {
  readonly term: number
  readonly leader: string | null
  readonly committed: number
  /** The events shown so far, newest last. */
  readonly happenings: ReadonlyArray<RaftianHappening>
  readonly people: People
}

const entriesMax = 12
const changeMs = 1800
/** The headline before the first event. */
const opening: ReadonlyArray<Word> = [{ text: words.raftian.choose }]

export class EventPanel extends Part<Look> {
  private readonly box = this.graphics(40)
  private readonly head = this.line(displayFonts)
  private readonly term = this.line(displayFonts)
  private readonly facts = this.lines(2, "normal")
  private readonly heading = this.line(displayFonts)
  private readonly entries = this.lines(entriesMax)
  private known: number | null = null
  private changedAtMs = -Infinity
  private toldAtMs = -Infinity
  private told = 0

  update(log: Log, nowMs: number): void {
    if (this.known !== null && this.known !== log.term) this.changedAtMs = nowMs
    this.known = log.term
    const last = log.happenings.at(-1)
    if (last !== undefined && last.number !== this.told) this.toldAtMs = nowMs
    this.told = last?.number ?? 0
    this.drawBox(nowMs)
    this.drawHead(last, log.people, nowMs)
    this.drawFacts(log)
    this.drawEntries(log)
  }

  private line(family: string, style?: string): Line {
    return new Line(this.look.scene, family, 42, style)
  }

  private lines(length: number, style?: string): ReadonlyArray<Line> {
    return Array.from({ length }, () => this.line(sansFonts, style))
  }

  private drawBox(nowMs: number): void {
    const { layout: { headline, panel, width }, theme } = this.look
    const fresh = Math.max(0, 1 - (nowMs - this.changedAtMs) / changeMs)
    this.box.clear()
      .fillStyle(0x07060e, 0.62).fillRoundedRect(16, headline - 24, width - 32, 48, 14)
      .fillStyle(0x07060e, 0.62).fillRoundedRect(panel.x, panel.y, panel.width, panel.height, 14)
      .lineStyle(1.5 + 2.5 * fresh, toNumber(fresh > 0 ? theme.gold : theme.quiet), 0.3 + 0.7 * fresh)
      .strokeRoundedRect(panel.x, panel.y, panel.width, panel.height, 14)
  }

  private drawHead(last: RaftianHappening | undefined, people: People, nowMs: number): void {
    const { calm, layout: { headline, width }, scale, theme } = this.look
    const age = nowMs - this.toldAtMs
    this.head.write(last === undefined ? opening : sentence(last, people), {
      x: width / 2,
      y: headline,
      align: "middle",
      size: letters(this.look, 26, 16),
      ink: theme.ink,
      alpha: calm ? 1 : Math.min(1, 0.25 + age / 240),
      resolution: scale,
      room: width - 60
    })
  }

  private drawFacts({ committed, leader, term }: Log): void {
    const { layout: { panel, wide }, scale, theme } = this.look
    const size = letters(this.look, 15, 11.5)
    const common = {
      x: panel.x + 16,
      align: "left",
      alpha: 1,
      resolution: scale,
      room: wide ? panel.width - 32 : 180
    } as const
    this.term.write([{ text: words.raftian.term(term) }], {
      ...common,
      y: panel.y + 28,
      size: letters(this.look, 30, 19),
      ink: theme.gold
    })
    const facts = [
      leader === null ? words.raftian.noLeader : words.raftian.leads(leader),
      words.raftian.committed(committed)
    ]
    for (const [index, text] of facts.entries()) {
      this.facts[index]!.write([{ text }], {
        ...common,
        y: panel.y + 58 + index * size * 1.5,
        size,
        ink: leader === null && index === 0 ? theme.accent : theme.ink
      })
    }
  }

  /** Lists the events newest first, fading with age. */
  private drawEntries({ happenings, people }: Log): void {
    const { layout: { panel, wide }, scale, theme } = this.look
    const size = letters(this.look, 15, 11.5)
    const step = size * (wide ? 2.1 : 1.5)
    const top = wide ? panel.y + 166 : panel.y + 54
    const left = wide ? panel.x + 16 : panel.x + 216
    const room = Math.min(entriesMax, Math.floor((panel.y + panel.height - 8 - top) / step) + 1)
    const newest = [...happenings].reverse()
    const width = panel.x + panel.width - 10 - left
    const common = { x: left, align: "left", size, resolution: scale, room: width } as const
    this.heading.write([{ text: words.raftian.events }], { ...common, y: top - 30, ink: theme.quiet, alpha: 1 })
    for (const [index, line] of this.entries.entries()) {
      const happening = index < room ? newest[index] : undefined
      if (happening === undefined) line.clear()
      else {
        const alpha = 1 - (0.72 * index) / Math.max(6, room)
        line.write(entry(happening, people, 11), { ...common, y: top + index * step, ink: theme.ink, alpha })
      }
    }
  }
}
