/** The playing field, with its touch controls and overlays. */
import { useAtomValue } from "@effect-atom/atom-react"
import { type CSSProperties, type JSX, useEffect, useRef, useState } from "react"
import { stickRadius, type Thumb } from "../controls/Controls.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"
import { MatchPanel } from "./MatchPanel.tsx"

/** The notice about host changes. It overlays the page, so it never shifts the layout. */
const Banner = (): JSX.Element => {
  const banner = useAtomValue(state.banner)
  return (
    <div className="banner-place" role="status" aria-live="polite">
      {banner !== null && (
        <div className={`banner banner-${banner.kind}`} key={banner.title}>
          <i className="banner-mark" aria-hidden="true" />
          <div>
            <p className="banner-title">{banner.title}</p>
            {banner.detail !== null && <p className="banner-detail">{banner.detail}</p>}
            {banner.scores.length > 0 && (
              <ul className="banner-scores">
                {banner.scores.map(({ after, before, name }) => (
                  <li key={name}>
                    <b>{name}</b> {before} → {after ?? words.banner.gone}
                  </li>
                ))}
              </ul>
            )}
          </div>
        </div>
      )}
    </div>
  )
}

const Stick = ({ thumb }: { readonly thumb: Thumb }): JSX.Element => (
  <div
    className="stick"
    aria-hidden="true"
    style={{ left: thumb.x, top: thumb.y, width: 2 * stickRadius, height: 2 * stickRadius }}
  >
    <i style={{ transform: `translate(${thumb.dx}px, ${thumb.dy}px)` }} />
  </div>
)

export const Field = (): JSX.Element => {
  const controller = useController()
  const aspect = useAtomValue(state.aspect)
  const sceneError = useAtomValue(state.sceneError)
  const hasView = useAtomValue(state.hasView)
  const { stance } = useAtomValue(state.presence)
  const hands = useAtomValue(state.hands)
  const press = useAtomValue(state.press)
  const lastFrame = useAtomValue(state.lastFrame)
  const canvas = useRef<HTMLDivElement>(null)
  const surface = useRef<HTMLDivElement>(null)
  const [thumb, setThumb] = useState<Thumb | null>(null)
  useEffect(() => controller.field.place(canvas.current!), [controller])
  useEffect(() => {
    controller.controls.onThumb = setThumb
    return hands === "directions" ? controller.controls.surface(surface.current!) : undefined
  }, [controller, hands])
  return (
    <div className="play" ref={surface}>
      <div className="board" style={{ "--aspect": aspect } as CSSProperties}>
        <div className="canvas" ref={canvas} role="group" aria-label={words.page.playField} />
        {lastFrame !== null && <img className="last-frame" src={lastFrame} alt="" />}
        {sceneError !== null && <p className="board-note board-error" role="alert">{sceneError}</p>}
        {sceneError === null && !hasView && lastFrame === null && (
          <p className="board-note">{words.page.waitingForGame}</p>
        )}
        <MatchPanel />
        <Banner />
      </div>
      {stance === "playing" && hands === "directions" && (
        <p className="pad-hint" aria-hidden="true">
          {words.host.pull}
          {press !== null && words.host.tapToo(press)}
        </p>
      )}
      {thumb !== null && <Stick thumb={thumb} />}
    </div>
  )
}
