/** A replay of a match that was migrated has one part per version of its game, each from a header to a trailer. */
import { Schema } from "effect"
import type { Header } from "../../protocol/Journal.ts"
import { type Frame, FrameWriter, readFrames } from "../journal/Frames.ts"
import type { RecordedGame } from "../journal/Recorded.ts"
import { headerIn, read } from "../journal/Records.ts"

export interface Part {
  readonly header: Header
  /** The part as a replay file of its own. */
  readonly bytes: Uint8Array
}

const fileOf = (frames: ReadonlyArray<Frame>): Uint8Array => new FrameWriter().write(frames)

/** Joins replay files into one. */
export const joined = (files: ReadonlyArray<Uint8Array>): Uint8Array =>
  fileOf(files.flatMap((bytes) => readFrames(bytes).frames))

/** Empty if the bytes are not a replay. */
export const partsIn = (bytes: Uint8Array): ReadonlyArray<Part> => {
  if (headerIn(bytes) === null) return []
  const { ending, frames } = readFrames(bytes)
  const parts: Array<{ readonly header: Header; readonly frames: Array<Frame> }> = []
  for (const frame of frames) {
    const header = frame.kind === frames[0]!.kind ? headerIn(fileOf([frame])) : null
    if (header !== null) parts.push({ header, frames: [] })
    parts.at(-1)!.frames.push(frame)
  }
  return parts.map(({ frames, header }, at) => {
    // The last part of a damaged file must not look whole, even if its own trailer has survived.
    const own = fileOf(
      ending === "whole" || at < parts.length - 1 ? frames : [...frames, { kind: 0, body: bytes.subarray(0, 0) }]
    )
    return { header, bytes: own }
  })
}

/** A part's first and last tick, or null if it has none. Reading segments needs only a schema for their states. */
export const ticksIn = (bytes: Uint8Array): readonly [from: number, to: number] | null => {
  const { records } = read({ State: Schema.Unknown as RecordedGame["State"] } as RecordedGame, bytes, "segments")
  const first = records.find((record) => record._tag === "snapshot")
  const last = records.findLast((record) => record._tag === "segment")
  return first === undefined || last === undefined ? null : [first.state.clock, last.segment.clock]
}

/** "version 1", or "versions 1, 2 and 3". */
export const versionsOf = (versions: ReadonlyArray<number>): string =>
  versions.length === 1
    ? `version ${versions[0]}`
    : `versions ${versions.slice(0, -1).join(", ")} and ${versions.at(-1)}`
