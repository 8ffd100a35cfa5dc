/** A picture as a list of shapes that can be rendered to a canvas or to SVG. Lengths are in CSS pixels. */
import type { Entry } from "../../protocol/Trace.ts"
import { roundRect } from "./roundRect.ts"

interface Painted {
  readonly x: number
  readonly y: number
  readonly color: string
  readonly alpha?: number
  /** The entry that the shape represents, if it can be hovered. */
  readonly entry?: Entry
}

export type Line = Painted & {
  readonly _tag: "line"
  readonly dx: number
  readonly dy: number
  readonly width: number
  readonly isDashed?: boolean
}
type Box = Painted & { readonly _tag: "box"; readonly dx: number; readonly dy: number; readonly radius: number }
/** Centred on its position, and condensed if the font makes it wider than `widthMax`. */
type Text = Painted & {
  readonly _tag: "text"
  readonly text: string
  readonly size: number
  readonly widthMax?: number | undefined
}
export type Shape = Box | Line | Text

const letters = "'Segoe UI', 'Helvetica Neue', 'Liberation Sans', Arial, sans-serif"
const dashes = [4, 4]

/** `scale` is the number of device pixels per CSS pixel. */
export const paint = (
  canvas: HTMLCanvasElement,
  width: number,
  height: number,
  scale: number,
  shapes: ReadonlyArray<Shape>
): void => {
  const across = Math.floor(width * scale)
  const down = Math.floor(height * scale)
  if (canvas.width !== across || canvas.height !== down) Object.assign(canvas, { width: across, height: down })
  const pen = canvas.getContext("2d", { alpha: false })!
  pen.setTransform(scale, 0, 0, scale, 0, 0)
  Object.assign(pen, { textAlign: "center", textBaseline: "middle" })
  pen.setLineDash([])
  let color = ""
  let size = 0
  let isDashed = false
  for (const shape of shapes) {
    if (shape.color !== color) pen.fillStyle = pen.strokeStyle = color = shape.color
    pen.globalAlpha = shape.alpha ?? 1
    pen.beginPath()
    if (shape._tag === "text") {
      if (shape.size !== size) {
        size = shape.size
        pen.font = `600 ${size}px ${letters}`
      }
      pen.fillText(shape.text, shape.x, shape.y, shape.widthMax)
    } else if (shape._tag === "box") {
      roundRect(pen, shape.x, shape.y, shape.dx, shape.dy, shape.radius)
      pen.fill()
    } else {
      if (isDashed !== (shape.isDashed ?? false)) pen.setLineDash(isDashed ? [] : dashes)
      isDashed = shape.isDashed ?? false
      pen.lineWidth = shape.width
      pen.moveTo(shape.x, shape.y)
      pen.lineTo(shape.x + shape.dx, shape.y + shape.dy)
      pen.stroke()
    }
  }
}

const elementOf = (shape: Shape): string => {
  const short = (length: number) => Number(length.toFixed(1))
  const x = short(shape.x)
  const y = short(shape.y)
  const color = `"${shape.color}" opacity="${shape.alpha ?? 1}"`
  switch (shape._tag) {
    case "text":
      return `<text x="${x}" y="${y}" dy=".35em" font-size="${shape.size}" fill=${color}>${
        shape.text.replace(/[<&>]/g, (sign) => `&#${sign.charCodeAt(0)};`)
      }</text>`
    case "box":
      return `<rect x="${x}" y="${y}" width="${short(shape.dx)}" height="${
        short(shape.dy)
      }" rx="${shape.radius}" fill=${color}/>`
    case "line":
      return `<path d="M${x} ${y}l${short(shape.dx)} ${short(shape.dy)}" stroke-width="${shape.width}" stroke=${color}${
        shape.isDashed ? ` stroke-dasharray="${dashes}"` : ""
      }/>`
  }
}

export const svgOf = (width: number, height: number, shapes: ReadonlyArray<Shape>): string =>
  [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" font-family="${letters}" font-weight="600" text-anchor="middle">`,
    ...shapes.map(elementOf),
    "</svg>\n"
  ].join("\n")

const reach = 5

/** The entry of the topmost shape at a point. */
export const entryAt = (shapes: ReadonlyArray<Shape>, x: number, y: number): Entry | undefined =>
  shapes.findLast((shape) => {
    if (shape.entry === undefined || shape._tag === "text") return false
    const right = x - shape.x
    const down = y - shape.y
    const { dx, dy } = shape
    if (shape._tag === "box") return right >= 0 && right <= dx && down >= 0 && down <= dy
    const along = Math.max(0, Math.min(1, (right * dx + down * dy) / (dx * dx + dy * dy)))
    return Math.hypot(right - along * dx, down - along * dy) <= reach
  })?.entry
