/** Checks the effects of a runner cluster: one that was delivered is never undone, and one that is stored is delivered. */
import { pendingIn } from "../../core/Outbox.ts"
import type { RoomState } from "../../core/Room.ts"
import { hash } from "../../core/StateHash.ts"
import type { BackendObserver } from "../SimulatedBackend.ts"

interface Seen {
  /** Names the room, apart from its successors. */
  readonly life: string
  readonly atMs: number
}

/** Three attempts, their backoff and a journal write fit into this. */
const handledWithinMs = 4_000

const numberOf = (key: string): number => Number(key.split("-")[1])

export class Deliveries implements BackendObserver {
  private readonly released = new Map<string, Seen>()
  private readonly meanings = new Map<string, number>()
  private readonly handled = new Set<string>()
  /** For each room, the key that was delivered under each number. */
  private readonly delivered = new Map<string, Map<number, string>>()
  private readonly latest = new Map<string, RoomState>()

  constructor(private readonly nowMs: () => number, private readonly fail: (what: string) => void) {}

  get count(): number {
    return this.handled.size
  }

  /** Call with each state that becomes visible to clients. */
  shown(state: RoomState): void {
    const [life, keys] = [`${state.room} ${state.seed}`, pendingIn(state).map(({ key }) => key)]
    const before = this.latest.get(state.room)
    for (const key of keys) if (!this.released.has(key)) this.released.set(key, { life, atMs: this.nowMs() })
    if (before !== undefined && before.reign.epoch > state.reign.epoch) return
    this.latest.set(state.room, state)
    for (const key of keys) {
      const other = this.delivered.get(life)?.get(numberOf(key)) ?? key
      if (other !== key) this.fail(`effects: ${other} was delivered, and then undone`)
    }
    const continues = before?.seed === state.seed && before.reign.epoch === state.reign.epoch
    const lost = pendingIn(continues ? before : state).find(({ key }) => !keys.includes(key) && !this.handled.has(key))
    if (lost !== undefined) this.fail(`effects: ${lost.key} was dropped`)
  }

  readonly attempted: BackendObserver["attempted"] = (content, { key }) => {
    const { life } = this.released.get(key) ?? {}
    if (life === undefined) return this.fail(`effects: ${key} was delivered before its standby held it`)
    if ((this.meanings.get(key) ?? hash(content)) !== hash(content)) this.fail(`effects: ${key} has two meanings`)
    this.meanings.set(key, hash(content))
    this.delivered.set(life, (this.delivered.get(life) ?? new Map()).set(numberOf(key), key))
  }

  readonly concluded = (key: string): void => void this.handled.add(key)

  /** Describes the effects that have been waiting for too long. */
  overdue(): ReadonlyArray<string> {
    return [...this.latest.values()].flatMap(pendingIn)
      .filter(({ key }) => this.nowMs() - this.released.get(key)!.atMs > handledWithinMs && !this.handled.has(key))
      .map(({ key }) => `the effect ${key} is not handled`)
  }
}
