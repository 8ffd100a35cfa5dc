/** The file of an exported room. It is JSON, with the snapshot as MessagePack, which carries every number exactly. */
import { Effect, Either, Encoding, Option, Schema } from "effect"
import { hash } from "node:crypto"
import { withSecret } from "../../../core/room/context/Generators.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migrate, migratesFrom } from "../../../games/Migrate.ts"
import { againstLimit, snapshotBytesMax } from "../../../games/StateProblems.ts"
import { RoomSnapshot } from "../../../protocol/Event.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { Count, Name } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { formatOfJson, tooNew } from "../../../protocol/StoredFormat.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { FoundRoom } from "../../../services/clients/RoomPort.ts"
import type { RoomsError } from "../../../services/clients/RoomsError.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import { invalid } from "./Requests.ts"

/** Raise it with every change that an older release would misread. */
const format = 1

const RoomFile = Schema.Struct({
  hostlessRoom: Schema.Literal(format),
  game: Name,
  version: Count,
  id: Schema.String,
  sha256: Schema.String,
  snapshot: Schema.String
})

const parse = Schema.decodeOption(Schema.parseJson(RoomFile))
const readSnapshot = bodyReader(RoomSnapshot)
const checksumOf = (bytes: Uint8Array): string => hash("sha256", bytes)

const fileOf = (game: AnyGame, { state, version }: FoundRoom, bytes: Uint8Array): typeof RoomFile.Type => ({
  hostlessRoom: format,
  game: game.name,
  version,
  id: idOfRoom(state.room),
  sha256: checksumOf(bytes),
  snapshot: bytes.toBase64()
})

export const write = (game: AnyGame, found: FoundRoom): string =>
  `${JSON.stringify(fileOf(game, found, encodeBody(found.state, "msgpack")), null, 2)}\n`

/** The same in one line, as a backup holds it. `bytes` is the encoded state, for a caller that has it. */
export const lineOf = (game: AnyGame, found: FoundRoom, bytes = encodeBody(found.state, "msgpack")): string =>
  JSON.stringify(fileOf(game, found, bytes))

/** The state in the game's own version, or a sentence that says why there is none. */
export const inVersionOf = (game: AnyGame, version: number, state: RoomState): RoomState | string => {
  if (version === game.version) return withSecret(game, state, freshSecret)
  if (migratesFrom(game, version)) return migrate(game, version, withSecret(game, state, freshSecret))
  return `The room belongs to version ${version} of ${game.name}, but this server runs version ${game.version}`
    + (version < game.version ? " and has no migration for it." : ".")
}

/** The room in the version that saved it, or a sentence that says why there is none. */
export const savedIn = (game: AnyGame, text: string): Omit<FoundRoom, "isAwake"> | string => {
  const file = Option.getOrNull(parse(text))
  if (file === null) {
    return tooNew("It", formatOfJson(text, "hostlessRoom"), format) ??
      "It is not an exported room, or is incomplete."
  }
  if (file.game !== game.name) return `It holds a room of ${file.game}, but this server runs ${game.name}.`
  const bytes = Either.getOrNull(Encoding.decodeBase64(file.snapshot))
  if (bytes === null || checksumOf(bytes) !== file.sha256) return "It is damaged: its checksum does not match."
  if (bytes.length > snapshotBytesMax) return `Its room has ${againstLimit(bytes.length)}.`
  const state = readSnapshot(bytes)
  if (state === null) return "Its snapshot is not that of a room."
  if (idOfRoom(state.room) !== file.id) return "Its id was edited. Give the new id to the import instead."
  return { state: upgradeRoom(state, game, file.version), version: file.version }
}

export const read = (game: AnyGame, text: string): Effect.Effect<RoomState, RoomsError> => {
  const saved = savedIn(game, text.trim())
  const state = typeof saved === "string" ? saved : inVersionOf(game, saved.version, saved.state)
  return typeof state === "string" ? invalid("file", state) : Effect.succeed(state)
}
