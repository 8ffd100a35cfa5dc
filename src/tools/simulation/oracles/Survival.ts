/**
 * Checks, with a quorum, that each new reign continues what any node has shown in the earlier ones. Unlike the oracles of
 * clients, it remembers across restarts, and judges each state by itself: a fault that may cost the last one does not
 * excuse the loss of those before it.
 */
import * as Room from "../../../core/room/Room.ts"
import type { Head } from "../../../protocol/Event.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import { compare, equals } from "../../../protocol/Reign.ts"
import { keyOf, type Known } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { World } from "./World.ts"

/** More ticks than any power cut can reach. */
const rememberedMin = 2_048

interface Sight extends Pick<Head, "reign" | "seq"> {
  readonly atMs: number
  readonly what: "an action" | "an effect" | "a state"
}

interface History {
  newest: Room.RoomState
  sights: Array<Sight>
}

const sightsOf = (before: Room.RoomState | null, state: Room.RoomState, atMs: number): ReadonlyArray<Sight> => {
  const at = (seq: number, what: Sight["what"]): ReadonlyArray<Sight> => {
    const entry = state.lineage.findLast((one) => one.seq <= seq)
    return entry === undefined || seq <= (before?.seq ?? 0) ? [] : [{ reign: entry.reign, seq: seq as Seq, atMs, what }]
  }
  const hasEmitted = before !== null && (state.outbox?.count ?? 0) > (before.outbox?.count ?? 0)
  return [
    ...at(state.receipts?.kept.at(-1)?.seq ?? 0, "an action"),
    // A state does not record which of its latest events has emitted the effect.
    ...hasEmitted ? at(before.seq + 1, "an effect") : [],
    ...at(state.seq, "a state")
  ]
}

export class SurvivalOracle {
  /** A rival game and a forced recovery each begin another history. */
  private readonly histories = new Map<string, History>()

  constructor(private readonly world: Pick<World, "fail" | "memory" | "nowMs" | "reignsOf">) {}

  shown({ node }: Known, state: Room.RoomState): void {
    const { fail, memory, nowMs, reignsOf } = this.world
    const reign = reignsOf(state.reign.epoch).find((one) => equals(one, state.reign))
    if (reign === undefined) return
    const key = `${keyOf(reign.root)} ${reign.recoveries ?? 0}`
    const history = this.histories.get(key)
    if (history !== undefined && Room.compareHeads(state, history.newest) <= 0) return
    const isSameRoom = history?.newest.seed === state.seed
    if (history === undefined || (!isSameRoom && (history.newest.ended || state.predecessor !== undefined))) {
      return void this.histories.set(key, { newest: state, sights: [...sightsOf(null, state, nowMs())] })
    }
    const isHeld = (head: Pick<Head, "reign" | "seq">): boolean => isSameRoom && Room.contains(state, head)
    if (compare(state.reign, history.newest.reign) > 0) {
      const lost = history.sights.find((sight) =>
        !isHeld(sight) && memory[sight.what === "a state" ? "holds" : "holdsSynced"](reign.root, sight.atMs)
      )
      if (lost !== undefined) {
        fail(
          "kept",
          `${node.name} shows ${headOf(state)}, which lacks ${lost.what} that was shown at event ${lost.seq}`
        )
      }
      history.sights = history.sights.filter(isHeld)
    }
    const count = history.sights.push(...sightsOf(isHeld(history.newest) ? history.newest : null, state, nowMs()))
    if (count > 2 * rememberedMin) history.sights.splice(0, rememberedMin)
    history.newest = state
  }
}
