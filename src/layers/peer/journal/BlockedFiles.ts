/** One small file for each blocked room. It has a line for each head that the node has learnt, and the last one counts. */
import { Array as Arr, Effect, Schema } from "effect"
import { Head } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { appendSynced, type Disk, type FileInfo, wholeName } from "./Disk.ts"

const Line = Schema.Struct({
  head: Head,
  /** The name of the log that holds the room, if this node has one. */
  log: Schema.optional(Schema.String)
})
type Line = typeof Line.Type

export interface Entry extends Line {
  readonly name: string
}

const decode = Schema.decodeOption(Schema.parseJson(Line))

export const encode = ({ head, log }: Line): Uint8Array =>
  new TextEncoder().encode(`\n${JSON.stringify({ head, log })}`)

export const nameOf = (room: RoomId, version: number, ownerTag: string): string =>
  `room-${room}.v${version}.${ownerTag}.blocked`

/** A version without a migration starts afresh, so it ignores the files of the others. */
export const read = Effect.fnUntraced(
  function*(disk: Disk, files: ReadonlyArray<FileInfo>, tags: ReadonlyArray<string>, oldest: number, highest: number) {
    const entries: Array<Entry> = []
    for (const { name } of files) {
      const [, digits, owner = ""] = /^room-.+\.v(\d+)\.(\w+)\.blocked$/.exec(name) ?? []
      const version = Number(digits)
      if (!tags.includes(owner) || version < oldest || version > highest) continue
      const lines = Arr.filterMap(new TextDecoder().decode(yield* disk.read(name)).split("\n"), (line) => decode(line))
      if (lines.length > 0) entries.push({ name, head: lines.at(-1)!.head, log: lines[0]!.log })
    }
    return entries as ReadonlyArray<Entry>
  }
)

/** See `Journal.keepBlocked`. */
export const keeper = (disk: Disk, found: ReadonlyArray<Entry>, version: number, ownerTag: string) => {
  const inTurn = Effect.unsafeMakeSemaphore(1).withPermits(1)
  return (room: RoomId, current: () => Head | undefined): Effect.Effect<void> =>
    inTurn(Effect.suspend(() => {
      const head = current()
      const own = nameOf(room, version, ownerTag)
      if (head !== undefined) return appendSynced(disk, own, encode({ head }))
      const names = new Set([own, ...found.filter((entry) => entry.head.room === room).map(({ name }) => name)])
      return Effect.forEach(names, (name) => disk.remove(name), { discard: true })
    })).pipe(Effect.catchAll(({ detail }) =>
      Effect.zipRight(
        Effect.ignore(disk.remove(wholeName)),
        Effect.logWarning(`Cannot store whether room "${room}" is blocked: ${detail}`)
      )
    ))
}
