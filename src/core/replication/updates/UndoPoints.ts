/** A room carries its states from before its latest migrations, so that any host can undo them. */
import { deflateSync, inflateSync } from "fflate"
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { bodyBytesMax } from "../../../protocol/Frame.ts"
import { type Undo, undoPointsMax } from "../../../protocol/RulesId.ts"
import { stateBytesMax } from "../../host/faults/StateCheck.ts"
import { decodeState, encodeState } from "../../room/StateRecords.ts"

/** `version` is that of the room's state. */
export const undoOf = ({ migrated, undo }: RoomState, version: number): Undo =>
  undo ?? { bornIn: migrated === undefined ? version : 0, points: [] }

/** Adds `old` to the room that it was migrated to. The points may take half of the space that the room has left. */
export const withUndoPoint = ({ undo: _, ...state }: RoomState, old: RoomState, version: number): RoomState => {
  const { bornIn, points: earlier } = undoOf(old, version)
  const { undo: _undo, ...bare } = old
  const bytes = encodeState(bare)
  const added = bytes.length > bodyBytesMax
    ? []
    : [{ version, size: bytes.length, bytes: deflateSync(bytes, { level: 1 }) }]
  const points = added.length === 0 ? [] : [...earlier, ...added].slice(-undoPointsMax)
  const budget = Math.max(0, stateBytesMax - encodeState(state).length) / 2
  while (points.reduce((sum, point) => sum + point.bytes.length, 0) > budget) points.shift()
  return { ...state, undo: { bornIn, points } }
}

/** The room as it was when it left this version or an earlier one. Null if that state is not kept. */
export const restored = ({ bornIn, points }: Undo, upTo: number): RoomState | null => {
  const at = points.findLastIndex(({ version }) => version <= upTo)
  if (at < 0) return null
  try {
    const state = decodeState(inflateSync(points[at]!.bytes, { out: new Uint8Array(points[at]!.size) }))
    return state && { ...state, undo: { bornIn, points: points.slice(0, at) } }
  } catch {
    return null
  }
}
