/** `group.json`: which group a node belongs to and, for a committed game, which rules its log was written under. */
import { Effect, Schema } from "effect"
import { join } from "node:path"
import { isRelated, rulesOf } from "../../../core/host/RulesId.ts"
import { type LogUse, onlyBy } from "../../../core/replication/committed/LogUse.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { Count, GroupId } from "../../../protocol/Ids.ts"
import { formatOfJson, tooNew } from "../../../protocol/StoredFormat.ts"
import type { KeptGroup } from "../../../services/consensus/RaftGroupStorage.ts"
import { RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"
import { attempt } from "../raft/RaftStorageSqlite.ts"

export const fileName = "group.json"
const format = 1
/** Larger files are not valid group files. */
const fileBytesMax = 4 * 1024

/** The rules under which a log began. */
const Rules = Schema.Struct({ name: Schema.String, version: Count, shape: Count })
export type Rules = typeof Rules.Type

const GroupFile = Schema.Struct({
  hostless: Schema.Literal(format),
  group: GroupId,
  welcomedAt: Schema.Int.pipe(Schema.greaterThan(-2)),
  dissolved: Schema.optional(Schema.Array(GroupId)),
  /** Missing for a log that only elects a host, and in files from releases that did not record the game. */
  game: Schema.optional(Rules),
  /** Missing in the files of earlier releases. */
  use: Schema.optional(Schema.Struct({ version: Count, oldest: Count, highest: Count }))
})
export type GroupFile = Omit<typeof GroupFile.Type, "hostless">

export const useOf = ({ game, use }: GroupFile): LogUse | undefined => use ?? (game && onlyBy(game.version))

/** Whether the game continues this log. A log that names no game may belong to any. */
export const isFor = (file: GroupFile, game: AnyGame): boolean =>
  file.game === undefined || (file.game.name === game.name && isRelated(useOf(file)!, rulesOf(game)))

export const keptOf = ({ dissolved, game, group, welcomedAt }: GroupFile): KeptGroup => ({
  group,
  welcomedAt,
  ...(dissolved && { dissolved }),
  ...(game && { rules: { version: game.version, oldest: game.version, shape: game.shape } })
})

/** The name of the directory, next to the file, that holds a group's log. */
export const logName = (group: GroupId): string => `log-${group}`

/** Returns null if the directory has no such file. */
export const read = Effect.fnUntraced(function*(
  directory: string
): Effect.fn.Return<GroupFile | null, RaftStorageError> {
  const path = join(directory, fileName)
  const text = yield* attempt(`${path} cannot be read`, () => WholeFile.read(directory, fileName, fileBytesMax))
  if (text === null) return null
  const detail = tooNew(path, formatOfJson(text, "hostless"), format)
  if (detail !== null) return yield* new RaftStorageError({ reason: "version", detail })
  return yield* Effect.mapError(Schema.decode(Schema.parseJson(GroupFile))(text), () =>
    new RaftStorageError({
      reason: "corrupt",
      detail: `${path} is corrupt and has been left unchanged. Restore it from a backup, or move the `
        + "whole directory away so that the node rejoins as a new member."
    }))
})

export const write = (
  directory: string,
  { dissolved, game, group, use, welcomedAt }: GroupFile
): Effect.Effect<void, RaftStorageError> =>
  attempt(
    `${join(directory, fileName)} cannot be written`,
    () =>
      WholeFile.replace(
        directory,
        fileName,
        `${JSON.stringify({ hostless: format, group, welcomedAt, dissolved, game, use })}\n`
      )
  )
