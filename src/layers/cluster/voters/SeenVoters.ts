/**
 * Remembers where the voters were last seen, so that a restarted runner finds its cluster although every runner in its
 * `--storage` list has been replaced. The file is only a hint: the runner works without it.
 */
import { Effect, Layer, Schema } from "effect"
import { mkdir } from "node:fs/promises"
import { basename, dirname } from "node:path"
import type { PeerId } from "../../../protocol/Ids.ts"
import { formats } from "../../../protocol/StoredFormat.ts"
import { Runner } from "../../../protocol/Voters.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"
import { queued } from "../../network/queues/HandleEach.ts"
import { KnownVoters } from "./KnownVoters.ts"

const fileBytesMax = 65_536
const writesWaitingMax = 1_024
const decode = Schema.decodeUnknown(
  Schema.parseJson(Schema.Struct({ voters: Schema.Array(Runner.pick("peerId", "place")) }))
)

/** Nothing is written as long as all other voters are listed. */
export const layer = (file: string, isListed: (peerId: PeerId) => boolean) =>
  Layer.scopedDiscard(Effect.gen(function*() {
    const known = yield* KnownVoters
    const directory = dirname(file)
    const name = basename(file)
    const run = yield* queued("writer of the voters' addresses", writesWaitingMax)
    known.remembered = yield* Effect.tryPromise(() => WholeFile.read(directory, name, fileBytesMax)).pipe(
      Effect.flatMap(decode),
      Effect.match({ onSuccess: ({ voters }) => voters, onFailure: () => [] })
    )
    const write = (text: string) =>
      Effect.tryPromise(async () => {
        await mkdir(directory, { recursive: true, mode: 0o700 })
        await WholeFile.replace(directory, name, text)
      }).pipe(
        Effect.catchAll(({ cause }) =>
          Effect.annotateLogs(Effect.logWarning("Cannot store the voters' addresses."), { file, cause: String(cause) })
        )
      )
    known.watch(() => {
      // Without a leader, the roster may be an old one.
      if (known.log?.leader == null) return
      const voters = known.log.roster.filter(({ id, peerId }) => !isListed(peerId) && id !== known.own?.self.id)
        .map(({ peerId, place }) => ({ peerId, place }))
      if (JSON.stringify(voters) === JSON.stringify(known.remembered)) return
      known.remembered = voters
      run(write(JSON.stringify({ hostless: formats.voters, voters })))
    })
  }))
