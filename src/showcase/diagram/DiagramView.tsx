/** An interactive diagram: hovering explains an arrow, clicking selects it, and the wheel scrolls through time. */
import {
  type CSSProperties,
  type JSX,
  type MouseEvent,
  useContext,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState
} from "react"
import type { Recording } from "../../core/diagnosis/trace/Recording.ts"
import { textOf } from "../../core/diagnosis/trace/Repeats.ts"
import { describeTiming, sentenceOf } from "../../core/diagnosis/trace/Words.ts"
import type { Entry } from "../../protocol/Trace.ts"
import "./diagram.css"
import { Diagram } from "./Diagram.ts"
import type { Outlook } from "./Labels.ts"
import { entryAt } from "./Shapes.ts"
import { Translation } from "./Translation.ts"
import { magnification, useCanvas } from "./useCanvas.ts"

interface Props {
  readonly recording: Recording
  /** Called on every frame. */
  readonly outlook: () => Outlook
  /** The height that a diagram of this width needs. A style sheet can read it as `--needed`. Keep the function stable. */
  readonly heightFor?: ((width: number) => number | null) | undefined
  readonly onPick: (entry: Entry | undefined) => void
  readonly onTravel: (toMs: number) => void
}

export const DiagramView = ({ heightFor, onPick, onTravel, outlook, recording }: Props): JSX.Element => {
  const translate = useContext(Translation)
  const drawn = useRef<Diagram>(null)
  const [tip, setTip] = useState<{ readonly entry: Entry; readonly isHigh: boolean } | null>(null)
  const [width, setWidth] = useState(0)
  const needed = useMemo(() => width === 0 ? null : heightFor?.(width), [heightFor, width])
  const canvas = useCanvas(() => outlook().nowMs, (sheet) => {
    if (sheet.width !== width) setWidth(sheet.width)
    const seen = outlook()
    drawn.current = new Diagram(recording, tip ? { ...seen, marked: [...seen.marked, tip.entry] } : seen, {
      ...sheet,
      translate
    })
    return drawn.current.shapes
  })
  const travel = useEffectEvent((event: WheelEvent) => {
    if (event.ctrlKey || Math.abs(event.deltaY) <= Math.abs(event.deltaX) || drawn.current === null) return
    event.preventDefault()
    const { axis } = drawn.current
    const { nowMs } = outlook()
    const toMs = axis.timeOf(axis.yOf(nowMs) + event.deltaY / 2)
    onTravel(
      event.deltaY < 0
        ? Math.min(toMs, nowMs - 0.5)
        : Math.min(toMs, recording.story.find(({ atMs }) => atMs > nowMs)?.atMs ?? toMs)
    )
  })
  useEffect(() => {
    const element = canvas.current!
    const turned = (event: WheelEvent) => travel(event)
    element.addEventListener("wheel", turned, { passive: false })
    return () => element.removeEventListener("wheel", turned)
  }, [canvas])
  const under = ({ currentTarget, nativeEvent }: MouseEvent) =>
    entryAt(
      drawn.current?.shapes ?? [],
      nativeEvent.offsetX / magnification(currentTarget),
      nativeEvent.offsetY / magnification(currentTarget)
    )
  const point = (event: MouseEvent) => {
    const entry = under(event)
    if (entry !== tip?.entry) {
      setTip(entry ? { entry, isHigh: event.nativeEvent.offsetY < event.currentTarget.clientHeight / 2 } : null)
    }
  }
  return (
    <div className="diagram" style={{ "--needed": `${needed ?? 0}px` } as CSSProperties}>
      <canvas
        ref={canvas}
        role="img"
        aria-label={translate("Messages between the nodes. The event list gives the same information as text.")}
        onMouseMove={point}
        onMouseLeave={() => setTip(null)}
        onClick={(event) => onPick(under(event))}
      />
      {tip && (
        <p className="diagram-tip" role="tooltip" style={tip.isHigh ? { bottom: 34 } : { top: 30 }}>
          <b>
            {tip.entry.to !== undefined && `${translate(textOf(tip.entry))} · `}
            {sentenceOf([tip.entry], recording.lanes, translate)}
          </b>
          {translate(describeTiming(tip.entry, outlook().nowMs))}
          {tip.entry.to !== undefined && <code>{tip.entry.detail}</code>}
        </p>
      )}
    </div>
  )
}
