/** The panel of `hostless demo failover`: the three processes, a button that kills the host, and the result. */
import { type JSX, useEffect, useState } from "react"
import type { CrashReport, DemoState } from "../../../protocol/FailoverDemo.ts"
import { ms } from "../ui/NodesPanel.tsx"
import { words } from "../words/words.ts"

const pollMs = 400

const lamps = { host: "up", standby: "up", starting: "waiting", down: "down" } as const

/** Returns null if the demo is no longer running. */
const ask = (url: string, method: "GET" | "POST"): Promise<DemoState | null> =>
  fetch(url, { method, cache: "no-store" }).then((response) => response.json() as Promise<DemoState>).catch(() => null)

const Result = ({ report }: { readonly report: CrashReport }): JSX.Element => (
  <>
    <p className="demo-time">
      <span>{words.demo.failoverTime}</span> <b>{ms(report.failoverMs)}</b>
    </p>
    {report.problems.length === 0
      ? (
        <p>
          <b className="demo-good">{words.banner.nothingLost}</b>{" "}
          {words.demo.checked(report.inputsChecked.toLocaleString(words.locale), report.to)}
        </p>
      )
      : (
        <p>
          <b className="demo-bad">{words.demo.lost}</b> <span lang="en">{report.problems.join(" ")}</span>
        </p>
      )}
  </>
)

export const DemoPanel = ({ url }: { readonly url: string }): JSX.Element => {
  const [demo, setDemo] = useState<DemoState | null | undefined>(undefined)
  const [isCrashing, setCrashing] = useState(false)

  useEffect(() => {
    let isMounted = true
    const poll = async (): Promise<void> => {
      const next = await ask(`${url}state`, "GET")
      if (!isMounted) return
      setDemo(next)
      setTimeout(poll, next === null ? 5 * pollMs : pollMs)
    }
    void poll()
    return () => void (isMounted = false)
  }, [url])

  const crash = async (): Promise<void> => {
    setCrashing(true)
    setDemo(await ask(`${url}crash`, "POST"))
    setCrashing(false)
  }

  const canCrash = demo?.isReady === true && !isCrashing
  return (
    <section className="demo" aria-labelledby="demo-title">
      <h2 id="demo-title">{words.demo.title}</h2>
      <ul className="demo-nodes">
        {demo?.nodes.map(({ name, pid, state }) => (
          <li key={name} className={`demo-node demo-${state}`}>
            <b>{name}</b>
            <span>
              <i className={`lamp lamp-${lamps[state]}`} aria-hidden="true" /> {words.demo[state]}
            </span>
            <small>{pid === null ? "–" : `PID ${pid}`}</small>
          </li>
        ))}
      </ul>
      <button type="button" className="primary" disabled={!canCrash} onClick={crash}>{words.demo.crash}</button>
      <div className="demo-result" role="status">
        {demo === null
          ? <p className="quiet">{words.demo.stopped}</p>
          : demo?.error != null
          ? <p className="demo-bad" lang="en">{demo.error}</p>
          : demo?.last == null || isCrashing
          ? <p className="quiet">{words.demo.about}</p>
          : <Result report={demo.last} />}
      </div>
    </section>
  )
}
