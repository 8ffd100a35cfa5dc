/** A room's node: whether it fits the app, its link, when to leave it, and how to find another. */
import type * as NodeLink from "../../core/client/session/NodeLink.ts"
import { sleep } from "../webrtc/Clock.ts"
import type { Client, ClientEvents } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import { backoffMs } from "./Connection.ts"
import type { Nodes } from "./Nodes.ts"
import type { Opening, Options } from "./Opening.ts"

/** If the previous node lacked them too, perhaps all do. A node that gets them welcomes its clients again at once. */
const stayMs = 1_000

/** Leaves a node that lacks the rules in force, or alone cannot store moves, once it has named the other nodes. */
export class NodeAvoidance {
  private hasMoved = false
  private cancel: (() => void) | null = null

  /** A client that `relocates` can only go to the pages that its node names. */
  constructor(private readonly client: Client, private readonly nodes: Nodes, private readonly relocates: boolean) {}

  /** Call it for each welcome, and when the client closes. */
  reset(): void {
    this.cancel?.()
    this.cancel = null
    this.hasMoved &&= !this.client.session.isWelcome
  }

  /** Call it for each report on the cluster. */
  check(): void {
    const { clock, cluster, connection, session } = this.client
    const { endpoint, hangUp } = connection
    const lacksRules = session.node?.deploy.lacksRules === true
    const isStuck = cluster?.isRelieved === true && cluster.servers === "unavailable"
    if (!lacksRules && !isStuck) return this.reset()
    if (this.relocates && cluster!.elsewhere.length === 0) return
    this.cancel ??= clock.after(this.hasMoved || isStuck ? stayMs : 0, () => {
      this.hasMoved = true
      this.nodes.demote(endpoint!)
      if (connection.hangUp === hangUp) connection.moveOn(this.relocates)
    })
  }
}

export const otherGame = (theirs: string, ours: string): ClientError =>
  new ClientError("game", `The node runs the game "${theirs}", but this app plays "${ours}". Check the URL.`)

/** The pause before a client tries a full node again. */
const busyPauseMs = 1_000

const doors: Readonly<Record<string, NodeLink.Door>> = { key: "key", busy: "full", origin: "open" }

interface Seeker {
  readonly client: Client
  readonly isClosed: boolean
  error: ClientError | null
}

/** Returns the function that looks for the room's next node. If none admits the page, it tries to `relocate`. */
export const seekerOf =
  (room: Seeker, nodes: Opening["nodes"], relocate: Options["relocate"]): ClientEvents["seek"] => async (link) => {
    const { clock, cluster, connection } = room.client
    if (room.error?.reason === "busy") {
      connection.put({ _tag: "alone", door: "full" })
      await sleep(clock, busyPauseMs)
      // Behind a load balancer that takes its servers in turn, a probe before each socket would always find the other server.
      const sole = relocate === undefined && link.failures === 0 ? await nodes.sole().catch(() => null) : null
      if (sole !== null) return sole
      // A page that shows the problem would flicker with each new connection.
      const waitsForSpace = relocate !== undefined && room.client.session.seat === null
      for (let isFull = waitsForSpace; isFull && !room.isClosed;) {
        await nodes.find().catch(() => null)
        isFull = nodes.full !== null
        if (isFull) await sleep(clock, busyPauseMs)
      }
    }
    /** Loads another node's page. If the navigation fails, reconnecting continues after a pause. */
    const relocated = async (): Promise<boolean> => {
      for (const other of cluster?.elsewhere ?? []) {
        if (!await relocate?.(other)) continue
        connection.put({ _tag: "refuge", name: other.name })
        await sleep(clock, backoffMs.max)
        return true
      }
      return false
    }
    if (relocate !== undefined) {
      // A page from this node lacks the rules in force too.
      if (room.client.session.node?.deploy.lacksRules === true && await relocated()) return null
      if (link.standing._tag === "ended" && link.standing.why === "walled") nodes.demote(connection.endpoint!)
    }
    if (room.error?.reason === "version") await sleep(clock, backoffMs.first * 2)
    const found = await nodes.find().catch((error: unknown) =>
      new ClientError("unreachable", `Cannot look up the nodes: ${error}`)
    )
    if (room.isClosed) return null
    const failure = found instanceof ClientError ? found : null
    const isRefused = failure?.reason === "origin" || failure?.reason === "key"
    if (relocate !== undefined && isRefused && await relocated()) return null
    room.error = failure ?? room.error
    connection.slackMs = 2 * nodes.answerMs
    connection.put({ _tag: "alone", door: failure === null ? "open" : doors[failure.reason] ?? null })
    return found instanceof ClientError ? nodes.full : found
  }

/** A node's shared page comes first, because the URL that it prints for its owner works only on its own machine. */
export const gameLinkOf = ({ cluster, connection, session }: Client, { link, tab }: Opening): string => {
  const shared = cluster?.elsewhere.findLast(({ name }) => name === session.node?.name)?.page
  return tab?.node.link ?? link ?? shared ?? connection.endpoint?.link ?? ""
}
