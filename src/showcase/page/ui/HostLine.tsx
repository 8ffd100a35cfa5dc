/** The line below the field: the host, the ping, key hints and connection warnings. */
import { useAtomValue } from "@effect-atom/atom-react"
import type { JSX } from "react"
import { concernsPlayers, paragraphOf } from "../../../core/diagnosis/Explain.ts"
import * as state from "../state.ts"
import { wording, words } from "../words/words.ts"
import { useController } from "./context.ts"
import { ms } from "./NodesPanel.tsx"

/** More would push the field off the screen. */
const diagnosesMax = 2

const Keys = (): JSX.Element => {
  const keys = useAtomValue(state.keys)
  const press = useAtomValue(state.press)
  if (keys !== null) return <p className="keys" aria-hidden="true">{keys}</p>
  return (
    <p className="keys" aria-hidden="true">
      <kbd>←</kbd>
      <kbd>↑</kbd>
      <kbd>↓</kbd>
      <kbd>→</kbd> {words.host.or} <kbd>W</kbd>
      <kbd>A</kbd>
      <kbd>S</kbd>
      <kbd>D</kbd> {words.host.toMove}
      {press !== null && (
        <>
          , <kbd>{words.host.space}</kbd> {words.host.toPress(press)}
        </>
      )}
    </p>
  )
}

export const HostLine = (): JSX.Element => {
  const cluster = useAtomValue(state.cluster)
  const pingMs = useAtomValue(state.pingMs)
  const link = useAtomValue(state.link)
  const { stance } = useAtomValue(state.presence)
  const host = cluster?.host ?? null
  const hostName = useAtomValue(state.hostName)
  const known = link._tag === "open" && host !== null
  const isUnavailable = link._tag === "open" && cluster?.servers === "unavailable"
  const problem = isUnavailable ? words.halt.servers : link._tag === "open" ? words.host.none : words.host.notConnected
  const roundTrip = pingMs === null || host === null ? null : pingMs + (host.rttMs ?? 0)
  const { tab } = useController().session
  const diagnoses = (cluster?.diagnoses ?? []).flatMap((one) => {
    if (tab === null) return [one]
    return concernsPlayers(one.code) ? [{ ...one, peer: one.peer && (tab.playerAt(one.peer) ?? wording.somebody) }] : []
  })
  return (
    <footer className="host-line">
      <p>
        <i className={`lamp lamp-${known ? "up" : isUnavailable ? "down" : "suspect"}`} aria-hidden="true" />
        {known
          ? (
            <span>
              <b>{hostName}</b> {words.host.hosts}
            </span>
          )
          : <span>{problem}</span>}
        {known && roundTrip !== null && (
          <span className="round-trip" title={words.host.roundTripTitle}>{words.host.roundTrip(ms(roundTrip))}</span>
        )}
      </p>
      {stance !== "watching" && <Keys />}
      {cluster?.trouble !== undefined && <p role="status">{words.trouble[cluster.trouble]}</p>}
      {cluster?.unanswered?.map((one) => (
        <p key={one.name + one.address} role="status">{words.host.unanswered(one)}</p>
      ))}
      {diagnoses.slice(0, diagnosesMax).map((one, at) => (
        <p key={at} className="diagnosis" role="status" data-diagnosis={one.code} data-causes={one.causes.join(" ")}>
          {paragraphOf(one, wording)}
        </p>
      ))}
    </footer>
  )
}
