/** Writes the history. It sees only what an app and its backend can see, and what the story does. */
import type { ClientError, Room } from "../../../src/client/index.ts"
import type { ServerHooks } from "../../../src/server/index.ts"
import type { World } from "../../evenings/World.ts"
import type { Observer } from "../harness/Running.ts"
import type { Action, State } from "./game.ts"
import type { Entry, Observation, Operation } from "./History.ts"

interface Page {
  readonly number: number
  readonly room: Room
  /** For each move without a result, the function that records one. */
  readonly pending: Set<(reason: string | null) => void>
}

export class Recorder implements Observer {
  readonly history: Array<Entry> = []
  /** The pages that show a room. */
  readonly pages = new Map<string, Page>()
  readonly hooks: ServerHooks = {
    onEffect: (effect, { key, room }) => this.record({ type: "effect", room, effect, key })
  }
  private readonly acknowledged: Array<{ player: string; room: string; move: string; isShown: boolean }> = []
  private loads = 0
  private moves = 0

  constructor(private readonly world: World) {}

  operated(operation: Operation): void {
    this.history.push({ ...operation, atMs: this.world.nowMs })
  }

  opened(player: string, room: Room): void {
    this.pages.set(player, { number: ++this.loads, room, pending: new Set() })
    room.onRollback(({ cause, seconds }) => this.record({ type: "rollback", player, room: room.id, cause, seconds }))
    room.onError(({ reason }) => this.record({ type: "error", player, room: room.id, reason }))
    room.onView(() => this.compare(player, room))
    this.compare(player, room)
  }

  closed(player: string): void {
    for (const finish of this.pages.get(player)?.pending ?? []) finish("unknown")
    this.pages.delete(player)
  }

  send(player: string, action: Omit<Action, "move">): Promise<string | null> {
    const page = this.pages.get(player)
    if (page === undefined) throw new Error(`story: ${player} has no page that shows a room`)
    const [move, room] = [`${player}-${++this.moves}`, page.room.id]
    this.record({ type: "sent", player, room, move, page: page.number })
    return new Promise((resolve) => {
      const finish = (reason: string | null): void => {
        if (!page.pending.delete(finish)) return
        this.record(reason === null ? { type: "acknowledged", move } : { type: "failed", move, reason })
        if (reason === null) this.acknowledged.push({ player, room, move, isShown: true })
        this.compare(player, page.room)
        resolve(reason)
      }
      page.pending.add(finish)
      page.room.send({ ...action, move }).then(() => finish(null), ({ reason }: ClientError) => finish(reason))
    })
  }

  private compare(player: string, { id, view }: Room): void {
    const shown = new Set((view as State).moves)
    for (const one of this.acknowledged) {
      if (one.player !== player || one.room !== id) continue
      if (one.isShown && !shown.has(one.move)) this.record({ type: "vanished", move: one.move })
      one.isShown = shown.has(one.move)
    }
  }

  private record(observation: Observation): void {
    this.history.push({ ...observation, atMs: this.world.nowMs })
    this.world.log(`ledger: ${Object.values(observation).join(" ")}`)
  }
}
