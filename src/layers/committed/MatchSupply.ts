/** While the log waits for its match, reports this node's old log and, if that is the newest, supplies its state. */
import { Effect, Layer } from "effect"
import { maySupply } from "../../core/group/Carryover.ts"
import type { Part, Report } from "../../protocol/Carryover.ts"
import { commandBytesMax } from "../../protocol/Raft.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { every, organ } from "../../services/Organs.ts"
import { RaftGroup } from "../../services/RaftGroup.ts"
import { MatchStorage } from "./MatchStorage.ts"
import { Rooms } from "./Rooms.ts"
import { encodeCarryover } from "./Snapshots.ts"

/** Leaves room for a part's other fields. */
const partBytes = commandBytesMax - 256

const partsOf = ({ node }: Report, state: Uint8Array): ReadonlyArray<Part> => {
  const of = Math.ceil(state.length / partBytes)
  return Array.from({ length: of }, (_, at) => (
    { _tag: "part", node, at, of, bytes: state.subarray(at * partBytes, (at + 1) * partBytes) }
  ))
}

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const [{ repeatMs }, group, rooms, storage] = [
    yield* ClusterConfig,
    yield* RaftGroup,
    yield* Rooms,
    yield* MatchStorage
  ]
  const awaits = Effect.unsafeMakeLatch(rooms.awaiting() !== null)
  rooms.watch({ awaiting: () => awaits.unsafeOpen() })

  const supply = Effect.gen(function*() {
    const place = group.now()
    if (rooms.awaiting() === null) return awaits.unsafeClose()
    // A node that is only catching up with a finished migration must not read its old log.
    if (place?.leader == null || (yield* place.log.read(rooms.awaiting)) === null) return
    const match = yield* Effect.orDie(storage.old)
    if (match === null) return
    // After a forced recovery, the operator has given up the missing voters.
    const isRecovered = place.recovered?.includes(match.base.kept.group) === true
    if (!isRecovered && place.group !== match.base.kept.group) return
    const { node } = match.report
    const report = isRecovered && place.leader === node
      ? { ...match.report, voters: [node], counts: true }
      : match.report
    const known = rooms.awaiting()?.reports.find((one) => one.node === node)
    if (JSON.stringify(known) !== JSON.stringify(report)) yield* place.log.propose(encodeCarryover(report))
    if (typeof match.state === "string") return
    for (const part of partsOf(report, match.state)) {
      const awaiting = rooms.awaiting()
      if (awaiting === null || !maySupply(awaiting, node)) return
      yield* place.log.propose(encodeCarryover(part))
    }
  })
  // A proposal fails if the leader or the group changes. The next round starts from what the log then holds.
  yield* organ("migration", every(repeatMs, awaits.whenOpen(Effect.ignore(supply))))
}))
