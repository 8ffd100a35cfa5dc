/** The drawing, and the drawer's tools. */
import { useMoves } from "hostless/react"
import { type PointerEvent, useRef, useState } from "react"
import type { Piece, Point, Stroke } from "../schemas.ts"
import { inks, pens, rules, tickRate } from "../settings.ts"
import type { MatchProps } from "./props.ts"

const viewBox = `0 0 ${rules.paperSize} ${rules.paperSize}`
/** Points that are closer together add traffic, but no detail. */
const stepMin = 6

/** The first point is repeated, so that a tap leaves a dot. */
const Lines = ({ strokes }: { strokes: ReadonlyArray<Stroke> }) =>
  strokes.map(({ ink, pen, points }, index) => (
    <polyline
      key={index}
      points={[points[0], ...points].map(({ x, y }) => `${x},${y}`).join(" ")}
      stroke={inks[ink].color}
      strokeWidth={pens[pen].width}
    />
  ))

export const Paper = ({ strokes }: { strokes: ReadonlyArray<Stroke> }) => (
  <svg className="paper" viewBox={viewBox} role="img" aria-label="The drawing">
    <Lines strokes={strokes} />
  </svg>
)

const pointOf = ({ clientX, clientY, currentTarget }: PointerEvent): Point => {
  const { height, left, top, width } = currentTarget.getBoundingClientRect()
  const scale = (share: number) => Math.round(Math.min(1, Math.max(0, share)) * (rules.paperSize - 1))
  return { x: scale((clientX - left) / width), y: scale((clientY - top) / height) }
}

/** Sends a stroke in pieces, about one per tick. It also stays in `local` until the host has confirmed all of it. */
const usePen = (send: (piece: Piece) => Promise<unknown>) => {
  const [local, setLocal] = useState<ReadonlyArray<Stroke>>([])
  const held = useRef<{ pointer: number; stroke: Stroke; sent: number }>(null)
  const sending = useRef<Promise<unknown>>(Promise.resolve())
  const flush = () => {
    const now = held.current
    if (now === null) return
    while (now.sent < now.stroke.points.length) {
      const points = now.stroke.points.slice(now.sent, now.sent + rules.pointsPerPiece)
      sending.current = send({ ...now.stroke, points, continues: now.sent > 0 })
      now.sent += points.length
    }
  }
  const down = (event: PointerEvent, ink: number, pen: number) => {
    if (held.current !== null || event.button !== 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    const stroke = { ink, pen, points: [pointOf(event)] }
    held.current = { pointer: event.pointerId, stroke, sent: 0 }
    setLocal((all) => [...all, stroke])
    flush()
  }
  const move = (event: PointerEvent) => {
    if (held.current?.pointer !== event.pointerId) return
    const { sent, stroke: { points } } = held.current
    const [point, last] = [pointOf(event), points[points.length - 1]]
    if (Math.hypot(point.x - last.x, point.y - last.y) < stepMin) return
    if (sent === points.length) setTimeout(flush, 1000 / tickRate)
    points.push(point)
    setLocal((all) => [...all])
  }
  const up = (event: PointerEvent) => {
    if (held.current?.pointer !== event.pointerId) return
    const { stroke } = held.current
    flush()
    held.current = null
    void sending.current.then(() => setLocal((all) => all.filter((other) => other !== stroke)))
  }
  return { local, down, move, up }
}

export const Easel = ({ room, view: { strokes } }: MatchProps) => {
  const { error, moves } = useMoves(room)
  const { down, local, move, up } = usePen(moves.draw)
  const [ink, setInk] = useState(0)
  const [pen, setPen] = useState(1)
  return (
    <>
      <svg
        className="paper easel"
        viewBox={viewBox}
        role="img"
        aria-label="Your drawing"
        onPointerDown={(event) => down(event, ink, pen)}
        onPointerMove={move}
        onPointerUp={up}
        onPointerCancel={up}
      >
        <Lines strokes={[...strokes, ...local]} />
      </svg>
      <div className="tools">
        {inks.map(({ color, name }, index) => (
          <button
            key={name}
            className="ink"
            style={{ "--color": color }}
            aria-label={name}
            aria-pressed={index === ink}
            onClick={() => setInk(index)}
          />
        ))}
        {pens.map(({ name, width }, index) => (
          <button
            key={name}
            aria-label={name}
            aria-pressed={index === pen}
            onClick={() => setPen(index)}
          >
            <i style={{ width: 4 + width / 3 }} />
          </button>
        ))}
        <button className="undo" onClick={() => moves.undo()}>Undo</button>
        <button className="clear" onClick={() => moves.clear()}>Clear</button>
      </div>
      {error && <p className="problem" role="alert">{error.message}</p>}
    </>
  )
}
