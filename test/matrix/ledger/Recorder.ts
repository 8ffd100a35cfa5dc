/** Writes the history. It sees only what an app and its backend can see, and what the story does. */
import type { ClientError, Room } from "../../../src/browser/client/index.ts"
import type { ServerHooks } from "../../../src/server/index.ts"
import type { World } from "../../layers/tab/evenings/World.ts"
import type { Observer } from "../harness/Running.ts"
import type { Move, View } from "./game.ts"
import type { Entry, Observation, Operation } from "./History.ts"

interface Page {
  readonly number: number
  readonly room: Room
  readonly version: number
  migratedTo?: number
  /** For each move without a result, the function that records one. */
  readonly pending: Set<(reason: string | null) => void>
}

interface Acknowledged {
  readonly player: string
  readonly room: string
  readonly move: string
  isShown: boolean
  rules?: string
}

export class Recorder implements Observer {
  readonly history: Array<Entry> = []
  /** The pages that show a room. */
  readonly pages = new Map<string, Page>()
  readonly hooks: ServerHooks = {
    onEffect: (effect, { key, room }) => this.record({ type: "effect", room, effect, key })
  }
  private readonly acknowledged: Array<Acknowledged> = []
  private loads = 0
  private moves = 0

  constructor(private readonly world: World) {}

  operated(operation: Operation): void {
    this.history.push({ ...operation, atMs: this.world.nowMs })
  }

  opened(player: string, room: Room, version: number): void {
    const page: Page = { number: ++this.loads, room, version, pending: new Set() }
    this.pages.set(player, page)
    room.onRollback(({ cause, seconds }) => this.record({ type: "rollback", player, room: room.id, cause, seconds }))
    room.onError(({ reason }) => this.record({ type: "error", player, room: room.id, reason }))
    room.onView(() => this.compare(player, page))
    this.compare(player, page)
  }

  closed(player: string): void {
    for (const finish of this.pages.get(player)?.pending ?? []) finish("unknown")
    this.pages.delete(player)
  }

  send(player: string, details: Omit<Move, "move">): Promise<string | null> {
    const page = this.pages.get(player)
    if (page === undefined) throw new Error(`story: ${player} has no page that shows a room`)
    const [move, room] = [`${player}-${++this.moves}`, page.room.id]
    this.record({ type: "sent", player, room, move, page: page.number, version: page.version })
    return new Promise((resolve) => {
      const finish = (reason: string | null): void => {
        if (!page.pending.delete(finish)) return
        this.record(reason === null ? { type: "acknowledged", move } : { type: "failed", move, reason })
        if (reason === null) this.acknowledged.push({ player, room, move, isShown: true })
        this.compare(player, page)
        resolve(reason)
      }
      page.pending.add(finish)
      page.room.moves.play!({ ...details, move }).then(() => finish(null), ({ reason }: ClientError) => finish(reason))
    })
  }

  private compare(player: string, page: Page): void {
    const { room: { id: room, view }, version } = page
    const { appliedBy, moves, version: migratedTo } = view as View
    if (appliedBy !== undefined && migratedTo !== page.migratedTo) {
      this.record({ type: "shown", player, room, version, migratedTo: page.migratedTo = migratedTo })
    }
    const shown = new Map(moves.map((move, at) => [move, appliedBy?.[at]]))
    for (const one of this.acknowledged) {
      if (one.room !== room) continue
      const [{ move }, rules] = [one, shown.get(one.move)]
      if (rules !== undefined && rules !== one.rules) this.record({ type: "applied", move, rules: one.rules = rules })
      if (one.player !== player) continue
      if (one.isShown && !shown.has(move)) this.record({ type: "vanished", move })
      one.isShown = shown.has(move)
    }
  }

  private record(observation: Observation): void {
    this.history.push({ ...observation, atMs: this.world.nowMs })
    this.world.log(`ledger: ${Object.values(observation).join(" ")}`)
  }
}
