/** A replay of a match whose rules changed has one part for each game that played it, each from a header to a trailer. */
import type { Header } from "../../../protocol/Journal.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import type { RoomState } from "../../room/Room.ts"
import { type Frame, FrameWriter, readFrames } from "../../storage/journal/Frames.ts"
import { headerIn, plainOf, rulesIn } from "../../storage/journal/Records.ts"

export interface Part {
  readonly header: Header
  readonly rules: RulesId
  /** The part as a replay file of its own. */
  /** The state with which it begins, if that can be read. */
  readonly first: RoomState | undefined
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
    const first = frames.slice(0, 3).map(plainOf).find((record) => record?._tag === "snapshot")?.state
    return {
      header,
      rules: first?.rules?.version === header.version ? first.rules : rulesIn(header),
      first,
      bytes: own
    }
  })
}

/** "version 1", or "versions 1, 2 and 3". */
export const versionsOf = (versions: ReadonlyArray<number>): string =>
  versions.length === 1
    ? `version ${versions[0]}`
    : `versions ${versions.slice(0, -1).join(", ")} and ${versions.at(-1)}`
