/** Leaves a node that lacks the rules in force, or alone cannot store moves, once it has named the other nodes. */
import type { Client } from "./Client.ts"
import type { Nodes } from "./Nodes.ts"

/** If the previous node lacked them too, perhaps all do. A node that gets them welcomes its clients again at once. */
const stayMs = 1_000

export class PassingOver {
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
  look(): void {
    const { clock, cluster, connection, session } = this.client
    const { endpoint, hangUp } = connection
    const lacksRules = session.node?.deploy?.lacksRules === true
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
