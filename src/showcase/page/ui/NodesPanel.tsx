/** The list of nodes as this node sees them, and the history of hosts. */
import { useAtomValue } from "@effect-atom/atom-react"
import type { JSX } from "react"
import { routeText } from "../../../core/diagnosis/Explain.ts"
import type { HostChanged, NodeView } from "../../../protocol/Session.ts"
import { isInSite } from "../net/Place.ts"
import { attendanceOf } from "../play/Attendance.ts"
import * as state from "../state.ts"
import { wording, words } from "../words/words.ts"
import { MembersDialog } from "./MembersDialog.tsx"

/** Formats a duration in milliseconds. */
export const ms = (value: number): string =>
  value < 1 ? "< 1 ms" : value < 10 ? `${value.toFixed(1)} ms` : `${Math.round(value)} ms`

type Row = Pick<NodeView, "behind" | "epoch" | "name" | "role" | "route" | "rttMs" | "self" | "state" | "via">

const offline = { epoch: null, role: "peer", rttMs: null, self: false, state: "down" } as const

/** The node's role, or its state if it is not up. */
const Part = ({ node: { behind, role, state } }: { readonly node: Row }): JSX.Element => {
  if (state !== "up") return <>{behind === undefined ? words.nodes[state] : words.nodes.behind(behind)}</>
  return role === "host" ? <b>{words.nodes.host}</b> : <>{words.nodes.peer}</>
}

/** Round trips are measured by the node that serves this page, which for a light client is another tab's. */
const Node = ({ isServing, node }: { readonly node: Row; readonly isServing?: boolean }): JSX.Element => (
  <tr className={node.state === "down" ? "node-down" : ""} data-route={node.route}>
    <th scope="row">
      <i className={`lamp lamp-${node.state}`} aria-hidden="true" />
      <span className="node-name">{node.name}</span>
      {node.self && <span className="tag tag-own">{words.nodes.thisOne}</span>}
      {node.route !== undefined && (
        <small className="node-route">{routeText(node.route, node.via ?? null, wording)}</small>
      )}
    </th>
    <td>
      <Part node={node} />
    </td>
    <td className="number">{node.epoch ?? "–"}</td>
    <td className="number">
      {isServing || node.state === "down" ? "–" : node.rttMs === null ? "…" : ms(node.rttMs)}
    </td>
  </tr>
)

const Reign = ({ reign }: { readonly reign: HostChanged }): JSX.Element => (
  <li>
    <b>{reign.to.name}</b>
    <span>
      {words.nodes[reign.cause]}
      {reign.failoverMs !== null && reign.cause !== "start" && `, ${ms(reign.failoverMs)}`}
    </span>
  </li>
)

/** Panels start collapsed on phones, to leave room for touch controls. */
export const openAtFirst = matchMedia("(min-width: 900px)").matches

export const NodesPanel = (): JSX.Element => {
  const cluster = useAtomValue(state.cluster)
  const node = useAtomValue(state.node)
  const isHere = useAtomValue(state.isHere)
  const reigns = useAtomValue(state.reigns)
  const nodes = cluster?.nodes ?? []
  const log = cluster?.log ?? null
  const { online, total, unlisted } = attendanceOf(cluster ?? { nodes })
  const isPrivate = node?.isPrivate === true
  // Servers with a storage admit no strangers, and need no invitation for that.
  const showsAccess = node !== null && (isPrivate || cluster?.servers === undefined)
  return (
    <details className="nodes" open={openAtFirst && !isInSite}>
      <summary>
        <h2>{isInSite ? words.nodes.details : words.nodes.title}</h2>
        <span className="nodes-count">{cluster !== null && words.nodes.up(online, total)}</span>
        {showsAccess && !isInSite && (
          <span className="tag">{isPrivate ? words.members.private : words.members.public}</span>
        )}
      </summary>
      <div className="nodes-body">
        <p className="quiet">
          {words.nodes.about(node?.cluster ?? "…")}{" "}
          {showsAccess && (isPrivate ? words.members.aboutPrivate : words.members.aboutPublic)}
        </p>
        {log !== null && (
          <p className="quiet">
            {words.nodes.raft(log.term, log.voters, log.index)}
          </p>
        )}
        <div className="nodes-scroll">
          <table>
            <thead>
              <tr>
                <th scope="col">{words.nodes.node}</th>
                <th scope="col">{words.nodes.role}</th>
                <th scope="col" className="number">{words.nodes.epoch}</th>
                <th scope="col" className="number">{words.nodes.roundTrip}</th>
              </tr>
            </thead>
            <tbody>
              {nodes.map((one) => (
                <Node key={one.peerId} node={one} isServing={one.self || (isInSite && one.name === node?.name)} />
              ))}
              {unlisted.map((name, index) => <Node key={index} node={{ ...offline, name }} />)}
            </tbody>
          </table>
        </div>
        {isPrivate && isHere && <MembersDialog />}
        {reigns.length > 0 && (
          <>
            <h3>{words.nodes.reigns}</h3>
            <ol className="reigns">{reigns.map((reign) => <Reign key={reign.epoch} reign={reign} />)}</ol>
          </>
        )}
      </div>
    </details>
  )
}
