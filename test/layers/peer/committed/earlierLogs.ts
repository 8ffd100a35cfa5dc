/** A tab's storage as 0.4.0 leaves it, after Ada has tapped once in version 1. */
import { Effect } from "effect"
import { rulesOf } from "../../../../src/core/host/RulesId.ts"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { fresh } from "../../../../src/core/raft/Entry.ts"
import { digest } from "../../../../src/core/room/SeatTokens.ts"
import * as GroupNotes from "../../../../src/layers/consensus/group/GroupNotes.ts"
import * as ReignNotes from "../../../../src/layers/consensus/group/ReignNotes.ts"
import * as Command from "../../../../src/layers/consensus/raft/Command.ts"
import { encodeCommand } from "../../../../src/layers/peer/committed/Commands.ts"
import { RoomsMachine } from "../../../../src/layers/peer/committed/RoomsMachine.ts"
import * as Store from "../../../../src/layers/tab/Store.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import type { Epoch } from "../../../../src/protocol/Ids.ts"
import { begun } from "../../../../src/upgrade/committed/Carryover.ts"
import { encodeCarryover } from "../../../../src/upgrade/committed/Snapshots.ts"
import { idOf } from "../../node/mesh/cluster.ts"
import { counting } from "./upgrading.ts"

const node = idOf(1)
const reign = { epoch: 1 as Epoch, host: node }
const wishes = [
  { _tag: "reigns", reign, cause: "start" },
  { _tag: "open", room: "main", seed: 1 },
  { _tag: "take", room: "main", tokenHash: digest("a".repeat(32)), profile: { name: "Ada", color: "#3f9bdc" } },
  { _tag: "inputs", room: "main", inputs: [[1, 1, "tap"]] }
]

const logOf = (version: number, command: Uint8Array, hasTip: boolean): ReadonlyArray<Store.Change> => {
  const rules = rulesOf(counting(version))
  const [root, machine] = [
    `raft/counting/${version}/${rules.shape}/`,
    new RoomsMachine(counting(version, { hasFormerRules: true }), rules, { rules })
  ]
  machine.apply(command)
  const note = ReignNotes.bodyOf({ reign: { ...reign, members: [node], root: reign }, cause: "start", over: [] })
  const entries = [
    Command.note(GroupNotes.note(note)),
    Command.open("0".repeat(16)),
    Command.numbered(2, 1, 0, command)
  ]
  const tip = encodeBody({ age: [1, 3], atMs: version, state: machine.snapshot() }, "msgpack")
  return [
    Store.put(`${root}group`, { group: "a".repeat(16), welcomedAt: -1 }),
    Store.put(`${root}hard`, { term: version, vote: node, commit: 2 }),
    Store.put(`${root}snapshot`, fresh(initial([node])).snapshot),
    ...entries.map((data, at) =>
      Store.put(Store.numbered(`${root}log/`, at + 1), { _tag: "command", index: at + 1, term: 1, data })
    ),
    ...hasTip ? [Store.put(`${root}tip`, tip)] : []
  ]
}

export const storeOf040 = (kind: "tip" | "no tip" | "failed migration"): Store.Store => {
  const store = Store.inMemory()
  const blank = kind === "failed migration" ? logOf(2, encodeCarryover(begun), true) : []
  Effect.runSync(
    store.write([...logOf(1, encodeCommand({ format: 2, node, wishes } as never), kind !== "no tip"), ...blank], true)
  )
  return store
}
