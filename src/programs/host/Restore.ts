/** `hostless restore`: puts the rooms of a backup into running servers that have none. */
import { Args, Command } from "@effect/cli"
import { Chunk, Console, Effect, Option, Sink, Stream } from "effect"
import type { Restored } from "../../protocol/Operation.ts"
import * as BackupFile from "./backend/BackupFile.ts"
import { complain, connect, flag, target } from "./backend/Calling.ts"
import * as Progress from "./backend/Progress.ts"
import { restorePlayers } from "./backend/StoredPlayers.ts"

const options = {
  file: Args.withDescription(Args.text({ name: "file" }), "a file from \"hostless backup\""),
  continues: flag("continue", "finishes a restore that was interrupted, and leaves the rooms that exist as they are"),
  url: target.url,
  token: target.token
}

const roomsPerPage = 256
const pageLength = 2 * 2 ** 20
const namedMax = 10

const page = Sink.foldWeighted({
  initial: Chunk.empty<string>(),
  maxCost: pageLength,
  cost: (_, line: string) => Math.max(line.length, pageLength / roomsPerPage),
  body: (lines, line: string) => Chunk.append(lines, line)
})

const restore = Effect.fnUntraced(
  function*({ continues, file, ...given }: Command.Command.ParseConfig<typeof options>) {
    const { game, lines, players, rooms, version } = yield* BackupFile.read(file)
    const ask = yield* connect(given)
    const pages = lines.pipe(Stream.transduce(page), Stream.map(Chunk.toReadonlyArray))
    const sample = Option.getOrElse(yield* Stream.runHead(pages), () => [])
    yield* Effect.mapError(
      ask("check-restore", { game, version, rooms, sample, continues }),
      (problem) => `${problem} Nothing was changed.`
    )
    const show = yield* Progress.make
    const results = new Map<Restored, Array<string>>()
    let done = 0
    const send = Effect.fnUntraced(function*(some: ReadonlyArray<string>) {
      for (const { id, result } of (yield* ask("restore", { rooms: some })).rooms) {
        if (!results.has(result)) results.set(result, [])
        results.get(result)!.push(id)
      }
      done += some.length
      if (done < rooms) yield* show(`Restored ${done.toLocaleString("en")} of ${Progress.count(rooms)}`)
    })
    yield* Effect.mapError(
      // The players come first, because a room delivers its waiting results at once.
      Effect.zipRight(restorePlayers(ask, players), Stream.runForEach(pages, send)),
      (problem) => `${problem} The restore is incomplete. To finish it, run the command again with --continue.`
    )
    return (result: Restored): ReadonlyArray<string> => results.get(result) ?? []
  },
  Effect.scoped
)

const named = (ids: ReadonlyArray<string>): string =>
  ids.slice(0, namedMax).join(", ") + (ids.length > namedMax ? ` and ${ids.length - namedMax} more` : "")

const problems = {
  closed: "Restored but closed, until you deploy rules that can continue them",
  taken: "Not restored, because other matches have their names",
  ended: "Not restored, because they have ended or been deleted on these servers"
} as const

export const command = Command.make("restore", options, (given) =>
  Effect.gen(function*() {
    const roomsThat = yield* restore(given)
    const restored = roomsThat("restored").length + roomsThat("closed").length
    const present = roomsThat("present").length
    yield* Console.log(`Restored ${Progress.count(restored)} from ${given.file}.`)
    if (present > 0) yield* Console.log(`The servers already had ${Progress.count(present)} of this backup.`)
    const setAside = roomsThat("set-aside")
    if (setAside.length > 0) {
      yield* Console.log(
        `Left in the backup, because the game has no migration that connects their versions with its own: ${
          named(setAside)
        }.`
      )
    }
    for (const [result, problem] of Object.entries(problems)) {
      const ids = roomsThat(result as Restored)
      if (ids.length > 0) yield* complain(`${problem}: ${named(ids)}.`)
    }
  }).pipe(Effect.catchAll(complain))).pipe(
    Command.withDescription("Puts the rooms of a backup into running servers that have none.")
  )
