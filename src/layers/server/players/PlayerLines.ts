/** The players' lines in a backup. */
import { Array as Arr, Schema } from "effect"
import { Count } from "../../../protocol/Ids.ts"
import { optional } from "../../../protocol/Optional.ts"
import { PlayerId } from "../../../protocol/Players.ts"
import type { PlayerRow } from "./PlayerTables.ts"

export const keysPerLine = 1_000
/** A key is stored as a hash, which has the form of a player's id. */
export const keyLength = 32

const text = Schema.String.pipe(Schema.filter((one) => !one.includes("\0")))

const PlayerLine = Schema.Struct({
  hostlessPlayer: Schema.Literal(1),
  player: PlayerId,
  digest: PlayerId,
  account: text,
  name: text,
  saved: Schema.NullOr(text),
  format: Count,
  mu: Schema.NullOr(Schema.JsonNumber),
  sigma: Schema.NullOr(Schema.JsonNumber),
  boards: text,
  successor: Schema.NullOr(PlayerId),
  guest: Schema.NullOr(text),
  unusedSinceMs: Schema.NullOr(Schema.JsonNumber),
  revision: text,
  /** The name that the backend has set. */
  fixedName: optional(text)
})

/** Keys that were applied, or else refused for this reason. */
const KeysLine = Schema.Struct({
  hostlessKeys: Schema.Literal(1),
  player: PlayerId,
  keys: Schema.Array(PlayerId).pipe(Schema.minItems(1), Schema.maxItems(keysPerLine)),
  refusal: optional(text)
})
export type Keys = Omit<typeof KeysLine.Type, "hostlessKeys">

export const playerLineOf = ({ fixedName, ...row }: PlayerRow & { readonly fixedName?: string | null }): string =>
  JSON.stringify({ hostlessPlayer: 1, ...row, fixedName: fixedName ?? undefined })
export const keysLineOf = (keys: Keys): string => JSON.stringify({ hostlessKeys: 1, ...keys })

/** @throws if the line is neither. */
export const lineIn: (line: string) => typeof PlayerLine.Type | typeof KeysLine.Type = Schema.decodeSync(
  Schema.parseJson(Schema.Union(PlayerLine, KeysLine))
)

/** Today's lines for a line of a backup in format 2, where a player's line has all the keys. */
export const withKeysApart = (line: string): ReadonlyArray<string> => {
  const { keys, ...row } = JSON.parse(line) as PlayerRow & Pick<Keys, "keys">
  const ofKeys = Arr.chunksOf(keys, keysPerLine).map((some) => keysLineOf({ player: row.player, keys: some }))
  return [...ofKeys, playerLineOf(row)]
}
