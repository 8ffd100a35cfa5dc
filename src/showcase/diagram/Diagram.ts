/**
 * A space-time diagram (Lamport, 1978): one lane per node, one arrow per message, and time running down to the present.
 */
import { countUpTo, lateMs, type Recording } from "../../core/diagnosis/trace/Recording.ts"
import { inEnglish, isRoutine, type Translate } from "../../core/diagnosis/trace/Words.ts"
import type { Entry } from "../../protocol/Trace.ts"
import { Axis, type Placed } from "./Axis.ts"
import { labelledIn, type Outlook, wasIgnored } from "./Labels.ts"
import { colorOf, type Palette } from "./Palette.ts"
import type { Line, Shape } from "./Shapes.ts"

export interface Sheet {
  readonly width: number
  readonly height: number
  readonly palette: Palette
  readonly translate?: Translate
}

/** The margins: `gutter` on the left for times, `head` and `foot` for names and roles. */
export const gutter = 46
const head = 26
const foot = 26
/** The height of the strip that names the network's cuts, below `head`. */
const strip = 16
/** The minimum spacing of routine messages between two nodes, in pixels. */
const routineApart = 4

const footers = { host: "host", peer: "follower", electing: "no host", stopped: "stopped", dead: "dead" }

/** Estimated rather than measured, so that the layout is the same in every browser. */
const widthOf = (label: string): number => 12 + 6.1 * label.length + 2.2 * label.replace(/[^A-Z]/g, "").length

/** Puts a space before every word, so that "vote" is not found in "pre-vote". */
const wordsOf = (text: string): string => ` ${text.replaceAll("(", "")}`

export class Diagram {
  readonly shapes: Array<Shape> = []
  readonly axis: Axis
  private readonly lanes: ReadonlyArray<number>
  private readonly laneWidth: number
  private readonly nowY: number
  private readonly fromMs: number

  constructor(private readonly recording: Recording, private readonly outlook: Outlook, private readonly sheet: Sheet) {
    const { nowMs, zoom } = outlook
    const { height, palette, translate = inEnglish, width } = sheet
    const lanes = recording.lanesAt(nowMs)
    this.lanes = lanes
    this.laneWidth = (width - gutter) / lanes.length
    this.nowY = height - foot
    const labelled = labelledIn(recording, outlook, nowMs - 1_000 * height / zoom, translate)
    this.axis = new Axis(
      labelled.filter(({ copy }) => copy !== "hidden"),
      { atMs: nowMs, y: this.nowY },
      zoom / 1_000,
      (lane, text) => {
        const middle = this.leftOf(lane, text) + widthOf(text) / 2
        return lanes.filter((other) =>
          other === lane || Math.abs(this.xOf(other) - middle) < (widthOf(text) + this.laneWidth) / 2
        )
      }
    )
    this.fromMs = this.axis.timeOf(0)
    this.box(0, 0, width, height, palette.paper)
    for (const lane of lanes) this.life(lane)
    this.times()
    this.routine(new Set(labelled.map(({ entry }) => entry)))
    const inSight = this.axis.placed.filter(({ endY, y }) => (endY ?? y) > 0)
    for (const placed of inSight) if (placed.entry.to !== undefined) this.arrow(placed)
    for (const placed of inSight) if (placed.text !== null) this.label(placed, placed.text)
    this.edges()
    this.cuts()
  }

  /** The position of the topmost text that contains these words and is drawn in full below the names and the cuts. */
  yOf(quote: string): number | null {
    const found = this.shapes.flatMap((shape) =>
      shape._tag === "text" && shape.y >= head + strip + 9 && wordsOf(shape.text).includes(wordsOf(quote))
        ? [shape.y]
        : []
    )
    return found.length === 0 ? null : Math.min(...found)
  }

  /** A cut stays marked after its label has scrolled out of sight. */
  private cuts(): void {
    const { palette, width } = this.sheet
    const { nowMs } = this.outlook
    const cuts = this.recording.story.findLast((entry) => entry.cuts !== undefined && entry.atMs <= nowMs)?.cuts
    if (!cuts) return
    this.box(0, head, width, strip, palette.fault)
    this.text(width / 2, head + strip / 2 + 0.5, `Network cut: ${cuts}`, palette.paper, 11, width - 8)
  }

  private hasLanes({ lane, to = lane }: Entry): boolean {
    return this.lanes.includes(lane) && this.lanes.includes(to)
  }

  private xOf(lane: number): number {
    return gutter + (this.lanes.indexOf(lane) + 0.5) * this.laneWidth
  }

  /** A label is centred on its lane, unless that would push it off the sheet. */
  private leftOf(lane: number, text: string): number {
    return Math.max(gutter - 4, Math.min(this.sheet.width - widthOf(text) - 2, this.xOf(lane) - widthOf(text) / 2))
  }

  private box(
    x: number,
    y: number,
    dx: number,
    dy: number,
    color: string,
    more: { alpha?: number; radius?: number; entry?: Entry } = {}
  ): void {
    this.shapes.push({ _tag: "box", x, y, dx, dy, color, radius: 0, ...more })
  }

  private text(x: number, y: number, text: string, color: string, size = 11, widthMax?: number): void {
    this.shapes.push({ _tag: "text", x, y, text, color, size, widthMax })
  }

  /** Draws a node's lane, shaded in the colour of the host it follows and unshaded while it has none. */
  private life(lane: number): void {
    const { palette } = this.sheet
    const { roles } = this.recording
    const x = this.xOf(lane)
    const own = roles[lane]!.slice(
      Math.max(0, countUpTo(roles[lane]!, this.fromMs) - 1),
      countUpTo(roles[lane]!, this.outlook.nowMs)
    )
    const tops = own.map((note) => Math.max(0, this.axis.placed.find(({ entry }) => entry === note)?.y ?? 0))
    for (const [at, { host, role }] of own.entries()) {
      const y = tops[at]!
      const dy = (tops[at + 1] ?? this.nowY) - tops[at]!
      const color = host === undefined ? palette.quiet : colorOf(palette, host)
      if (host !== undefined) {
        this.box(x - this.laneWidth / 2 + 1, y, this.laneWidth - 2, dy, color, { alpha: role === "host" ? 0.17 : 0.07 })
      }
      const isStill = role === "dead" || role === "stopped"
      this.shapes.push({
        _tag: "line",
        x,
        y,
        dx: 0,
        dy,
        color,
        width: role === "host" ? 5 : 1.5,
        isDashed: isStill,
        alpha: role === "dead" ? 0.25 : 1
      })
    }
  }

  private times(): void {
    const { palette, width } = this.sheet
    const everyMs = 10 ** Math.ceil(Math.log10(29_000 / this.outlook.zoom))
    const wanted = this.axis.placed.filter(({ entry }, at, all) =>
      Math.round(entry.atMs) !== Math.round(all[at - 1]?.entry.atMs)
    )
      .map(({ entry, y }) => [entry.atMs, y] as const)
    for (
      let atMs = Math.max(0, Math.ceil(this.fromMs / everyMs) * everyMs);
      atMs < this.outlook.nowMs;
      atMs += everyMs
    ) wanted.push([atMs, this.axis.yOf(atMs)])
    const taken = [this.nowY]
    for (const [atMs, y] of wanted) {
      if (y < head + 6 || taken.some((other) => Math.abs(other - y) < 14)) continue
      taken.push(y)
      this.text(gutter / 2, y, (atMs / 1_000).toFixed(3), palette.quiet, 10)
      this.box(gutter, y, width, 1, palette.quiet, { alpha: 0.08 })
    }
  }

  /** Draws the routine messages that are not among `placed`. */
  private routine(placed: ReadonlySet<Entry>): void {
    const { entries, late } = this.recording
    const { marked, nowMs, show, zoom } = this.outlook
    const sinceMs = this.fromMs - lateMs
    const older = late.filter(({ atMs, endMs }) => atMs <= sinceMs && endMs! > this.fromMs && endMs! <= nowMs)
    const drawn = new Map<number, number>()
    for (const entry of older.concat(entries.slice(countUpTo(entries, sinceMs), countUpTo(entries, nowMs)))) {
      const { atMs, endMs = Infinity, kind, lane, to = lane } = entry
      if (!isRoutine(entry) || !show.includes(kind) || placed.has(entry)) continue
      const way = show.indexOf(kind) << 16 | lane << 8 | to
      const slot = Math.floor(atMs * zoom / 1_000 / routineApart)
      if ((drawn.get(way) === slot && !marked.includes(entry)) || !this.hasLanes(entry)) continue
      drawn.set(way, slot)
      this.arrow({
        entry,
        y: this.axis.yOf(atMs),
        endY: endMs <= nowMs ? this.axis.yOf(endMs) : null,
        text: null,
        copy: "repeat"
      })
    }
  }

  /** Draws a message: a stub while in flight, dashed if late, and ending in a cross if it was lost or ignored. */
  private arrow({ copy, endY, entry, y }: Placed): void {
    const { palette } = this.sheet
    const { marked, nowMs, zoom } = this.outlook
    const isMarked = marked.includes(entry)
    const isThin = copy === "repeat" && !isMarked
    const isLost = endY !== null && entry.isLost === true
    const isIgnored = wasIgnored(entry, nowMs)
    const x = this.xOf(entry.lane)
    const across = this.xOf(entry.to!) - x
    const [dx, dy] = endY === null || isLost
      ? [Math.sign(across) * this.laneWidth * 0.45 + across * 0.08, isThin ? 3 : 14]
      : [across, endY - y]
    const isDashed = Math.min(nowMs, entry.endMs ?? nowMs) - entry.atMs > lateMs
    const faint = entry.kind === "log" && zoom < 1_000 && !isDashed ? 0.16 : 0.55
    const line: Line = {
      _tag: "line",
      x,
      y,
      dx,
      dy,
      color: isIgnored ? palette.fault : palette[entry.kind],
      width: isThin ? 1 : 1.6,
      alpha: isThin ? faint : 1
    }
    if (isMarked) this.shapes.push({ ...line, color: palette.gold, width: 8, alpha: 0.55 })
    this.shapes.push({ ...line, entry, isDashed })
    const scale = (isThin ? 5 : 8) / Math.sqrt(dx * dx + dy * dy)
    const tipX = x + dx
    const tipY = y + dy
    for (const side of [-0.45, 0.45]) {
      if (isLost || isIgnored) {
        this.shapes.push({
          ...line,
          x: tipX - 3,
          y: tipY - 7 * side,
          dx: 6,
          dy: 14 * side,
          color: palette.fault,
          width: isThin ? 1 : 2,
          alpha: isThin ? 0.5 : 1
        })
      } else if (endY !== null && (!isThin || zoom >= 1_000)) {
        this.shapes.push({ ...line, x: tipX, y: tipY, dx: (side * dy - dx) * scale, dy: (-side * dx - dy) * scale })
      }
    }
  }

  private label({ entry, y }: Placed, label: string): void {
    const { palette } = this.sheet
    const { ignored, kind, lane, role, to } = entry
    const dx = widthOf(label)
    const left = this.leftOf(lane, label)
    const isDrop = to === undefined && ignored !== undefined
    const color = role === "host" ? colorOf(palette, lane) : palette[isDrop ? "fault" : kind]
    const isLoud = role === "host" || kind === "fault" || kind === "broken"
    if (this.outlook.marked.includes(entry)) this.box(left - 4, y - 12, dx + 8, 24, palette.gold, { radius: 12 })
    if (to !== undefined || isDrop) this.box(left - 1, y - 9, dx + 2, 18, color, { radius: isDrop ? 5 : 9 })
    this.box(left, y - 8, dx, 16, isLoud ? color : to === undefined && !isDrop ? palette.field : palette.paper, {
      radius: to === undefined ? 4 : 8,
      entry
    })
    this.text(left + dx / 2, y + 0.5, label, isLoud ? palette.paper : color, 11, dx - 8)
  }

  private edges(): void {
    const { palette, translate = inEnglish, width } = this.sheet
    const { nowMs } = this.outlook
    this.box(gutter, this.nowY, width, 1.5, palette.ink)
    this.text(gutter / 2, this.nowY, (nowMs / 1_000).toFixed(3), palette.ink)
    this.box(0, 0, width, head, palette.paper)
    for (const lane of this.lanes) {
      this.text(
        this.xOf(lane),
        head / 2,
        this.recording.lanes[lane]!.slice(0, this.laneWidth / 8),
        colorOf(palette, lane),
        14
      )
      const { host, role } = this.recording.roleAt(lane, nowMs)!
      // A thin client, or a node that left no record, is not known to follow anybody.
      if (role === "peer" && host === undefined) continue
      this.text(this.xOf(lane), this.nowY + foot / 2 + 1, translate(footers[role!]), palette.quiet)
    }
  }
}
