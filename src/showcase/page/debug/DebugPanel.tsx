/** The debug panel: this client's connection, with adjustable delay, jitter and loss, and a diagram of the cluster. */
import { useAtomValue } from "@effect-atom/atom-react"
import { type JSX, useEffect, useEffectEvent, useReducer, useState } from "react"
import { simulateNetwork } from "../../../browser/client/index.ts"
import { Translation } from "../../diagram/Translation.ts"
import * as state from "../state.ts"
import { useController } from "../ui/context.ts"
import "./debug.css"
import { Gauges, sampleEveryMs, samplesMax } from "./Gauges.ts"
import { LiveDiagram } from "./LiveDiagram.tsx"
import { translate } from "./translate.ts"

const sliders = [["delay", 500, "ms"], ["jitter", 200, "ms"], ["loss", 30, "%"]] as const

const Graph = ({ name, values }: { readonly name: string; readonly values: ReadonlyArray<number> }): JSX.Element => {
  const top = Math.max(1, ...values)
  const points = values.map((value, at) => `${samplesMax - values.length + at + 1},${19 - 17 * value / top}`)
  return (
    <figure aria-label={name}>
      <figcaption>
        {name} <b>{Math.round(values.at(-1)!)}</b>
      </figcaption>
      <svg viewBox={`0 0 ${samplesMax} 20`} preserveAspectRatio="none" aria-hidden="true">
        <polyline points={points.join(" ")} />
      </svg>
    </figure>
  )
}

const Connection = (): JSX.Element => {
  const controller = useController()
  const { conditions } = simulateNetwork(controller.session)
  const [gauges] = useState(() => new Gauges(controller))
  const [, redraw] = useReducer((count) => count + 1, 0)
  const pingMs = useAtomValue(state.pingMs)
  const reigns = useAtomValue(state.reigns)
  const sample = useEffectEvent(() => [gauges.sample(performance.now(), pingMs ?? 0), redraw()])
  useEffect(() => {
    const timer = setInterval(() => sample(), sampleEveryMs)
    let request = requestAnimationFrame(function frame(nowMs) {
      request = requestAnimationFrame(frame)
      gauges.frame(nowMs)
    })
    return () => {
      clearInterval(timer)
      cancelAnimationFrame(request)
      for (const [name] of sliders) conditions[name] = 0
    }
  }, [conditions, gauges])
  return (
    <div className="debug-grid">
      {sliders.map(([name, max, unit]) => (
        <label key={name}>
          {translate(name)} <b>{conditions[name]} {unit}</b>
          <input
            type="range"
            max={max}
            value={conditions[name]}
            onChange={({ target }) => {
              conditions[name] = target.valueAsNumber
              redraw()
            }}
            onPointerUp={({ currentTarget }) => currentTarget.blur()}
          />
        </label>
      ))}
      {Array.from(gauges.graphs, ([name, values]) => <Graph key={name} name={translate(name)} values={values} />)}
      <p className="debug-events">
        <strong>{translate("Recent events")}</strong>
        {`\n${gauges.events.join("\n")}`}
      </p>
      <p>
        <strong>{translate("Epochs")}</strong>
        {reigns.slice(-6).map(({ epoch, failoverMs, to }) =>
          `\n${epoch}: ${to.name}, ${Math.round(failoverMs ?? 0)} ms`
        )}
      </p>
    </div>
  )
}

export const DebugPanel = ({ close }: { readonly close: () => void }): JSX.Element => (
  <aside className="debug" aria-label={translate("Debug panel")}>
    <div className="debug-row">
      <h2>{translate("This client")}</h2>
      <button type="button" onClick={close}>{translate("Close")}</button>
    </div>
    <Connection />
    <Translation value={translate}>
      <LiveDiagram />
    </Translation>
  </aside>
)
