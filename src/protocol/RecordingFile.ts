/** The file of a recording. It is JSON, with the recording itself as MessagePack, which carries every number exactly. */
import { sha256 } from "@noble/hashes/sha2.js"
import { Either, Encoding, Option, Schema } from "effect"
import { toBase64 } from "./Bytes.ts"
import { decodeRecording, encodeRecording, type Recording } from "./Recording.ts"
import { formatOfJson, tooNew } from "./StoredFormat.ts"
import { idOfRoom } from "./Unlisted.ts"

/** Raise it with every change that an older release would misread. */
const format = 1

export const recordingExtension = ".hostless-recording"

const parse = Schema.decodeOption(Schema.parseJson(
  Schema.Struct({ hostlessRecording: Schema.Literal(format), sha256: Schema.String, recording: Schema.String })
))

const checksumOf = (bytes: Uint8Array): string => Encoding.encodeHex(sha256(bytes))

/** The fields from `game` to `failure` are copies for people to read. */
export const writeRecording = (recording: Recording): string => {
  const { atMs, failure, game, room, version } = recording
  const bytes = encodeRecording(recording)
  const file = {
    hostlessRecording: format,
    game,
    version,
    id: idOfRoom(room),
    atMs,
    failure: failure && { rule: failure.rule, message: failure.message, stack: failure.stack.match(/\S.*/g) ?? [] },
    sha256: checksumOf(bytes),
    recording: toBase64(bytes)
  }
  return `${JSON.stringify(file, null, 2)}\n`
}

/** The recording, or a sentence that says why there is none. */
export const readRecording = (text: string): Recording | string => {
  const file = Option.getOrNull(parse(text.trim()))
  if (file === null) {
    return tooNew("The recording", formatOfJson(text.trim(), "hostlessRecording"), format)
      ?? "The file is not a recording, or is incomplete."
  }
  const bytes = Either.getOrNull(Encoding.decodeBase64(file.recording))
  if (bytes === null || checksumOf(bytes) !== file.sha256) {
    return "The recording is damaged: its checksum does not match."
  }
  return decodeRecording(bytes) ?? "The recording is damaged: it does not hold a room's state and the events since."
}
