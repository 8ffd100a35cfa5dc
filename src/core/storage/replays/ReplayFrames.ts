/**
 * The form of a replay's frames. A replay has one track for everybody and one for each seat. In each frame a track has a cell,
 * unless nothing has happened on it. A cell holds the difference from the track's previous value, and the new events. Cells
 * are encoded one by one, so a server picks a watcher's own without reading any other.
 */
import { decodeBody, encodeBody } from "../../../protocol/Frame.ts"
import type { SentFrame } from "../../../protocol/MatchReplay.ts"
import type { OwnView, RoomView, SeatView } from "../../../protocol/View.ts"
import * as Difference from "../../data/Difference.ts"

export interface SharedValue extends Pick<RoomView, "context" | "game" | "match" | "options"> {
  readonly seats: Readonly<Record<string, Omit<SeatView, "node">>>
}

/** Null while the seat is not in the game. */
export type OwnValue = Pick<OwnView, "hasTurn" | "privateView"> | null

/** `order` sorts the events of two tracks as they were announced. */
export type RecordedEvent = readonly [seq: number, tick: number, order: number, event: unknown]

interface Cell {
  readonly d?: Difference.Difference
  readonly e?: ReadonlyArray<RecordedEvent>
}

/** Null if there is nothing to record. At the start of a chunk, `base` is null. */
export const cellOf = (base: unknown, value: unknown, events: ReadonlyArray<RecordedEvent>): Uint8Array | null => {
  const d = Difference.between(base, value)
  if (d === undefined && events.length === 0) return null
  return encodeBody({ ...d !== undefined && { d }, ...events.length > 0 && { e: events } } satisfies Cell, "msgpack")
}

export interface ReplayFrame {
  readonly seq: SentFrame[0]
  readonly tick: number
  readonly shared: SharedValue
  readonly own: OwnValue
  /** The first frame after a failover may repeat those of earlier frames. Their `seq` tells them apart. */
  readonly events: ReadonlyArray<RecordedEvent>
}

/** A chunk's frames, which share their unchanged parts. Throws if the chunk is damaged. */
export const decodeFrames = (sent: ReadonlyArray<SentFrame>): ReadonlyArray<ReplayFrame> => {
  const values: Array<unknown> = [null, null]
  return sent.map(([seq, tick, ...cells]) => {
    const events = cells.flatMap((bytes, track) => {
      const { d, e = [] } = bytes === null ? {} as Cell : decodeBody(bytes) as Cell
      if (d !== undefined) values[track] = Difference.applied(values[track], d)
      return e
    })
    events.sort((a, b) => a[2] - b[2])
    return { seq, tick, shared: values[0] as SharedValue, own: values[1] as OwnValue, events }
  })
}

export const encodeFrames = (frames: ReadonlyArray<ReplayFrame>): ReadonlyArray<SentFrame> =>
  frames.map(({ events, own, seq, shared, tick }, at) => [
    seq,
    tick,
    cellOf(frames[at - 1]?.shared ?? null, shared, events),
    cellOf(frames[at - 1]?.own ?? null, own, [])
  ])
