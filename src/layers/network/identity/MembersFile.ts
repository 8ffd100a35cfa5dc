/** `MembersStore` in the data directory. Each private cluster has its own file, so a new invitation starts afresh. */
import { Effect, Layer, Option, Schema } from "effect"
import { join } from "node:path"
import * as Invitation from "../../../protocol/Invitation.ts"
import { StoredMembers } from "../../../protocol/Members.ts"
import { formatOfJson, tooNew } from "../../../protocol/StoredFormat.ts"
import { MembersStore, type MembersStoreService } from "../../../services/network/ClusterMembers.ts"
import { IdentityError, NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { expandHome } from "./UserPath.ts"
import * as WholeFile from "./WholeFile.ts"

/** A larger file was not written by hostless. */
const fileBytesMax = 1024 * 1024

const File = Schema.parseJson(Schema.Struct({ hostless: Schema.Literal(1), ...StoredMembers.fields }))

const why = (error: unknown): string => error instanceof Error ? error.message : String(error)

/** A damaged file stops the node, which would otherwise admit the nodes that were removed. */
const load = Effect.fnUntraced(function*(directory: string, name: string) {
  const path = join(directory, name)
  const text = yield* Effect.tryPromise({
    try: () => WholeFile.sweep(directory, name).then(() => WholeFile.read(directory, name, fileBytesMax)),
    catch: (error) => new IdentityError({ reason: "unreadable", detail: `${path} cannot be read (${why(error)}).` })
  })
  if (text === null) return null
  const file = Schema.decodeOption(File)(text)
  if (Option.isSome(file)) return { roster: file.value.roster, members: file.value.members }
  const detail = tooNew(path, formatOfJson(text, "hostless"), 1)
    ?? `${path} is not a valid list of members and was left unchanged. Restore it from a backup, or move it away: the `
      + "node then learns from its peers who has been removed."
  return yield* new IdentityError({ reason: "corrupt", detail })
})

const make = Effect.fnUntraced(function*(
  directory: string
): Effect.fn.Return<MembersStoreService | null, IdentityError, ClusterConfig | NodeIdentity> {
  // The identity holds the directory's lock.
  const [{ invitation }] = yield* Effect.all([ClusterConfig, NodeIdentity])
  if (invitation === undefined) return null
  const name = `members-${Invitation.keysOf(invitation).topic.slice(0, 16)}.json`
  const oneAtATime = (yield* Effect.makeSemaphore(1)).withPermits(1)
  let written = ""
  const write = (text: string) =>
    Effect.tryPromise({
      try: async () => {
        if (text !== written) await WholeFile.replace(directory, name, text)
        written = text
      },
      catch: (error) =>
        `Cannot write ${join(directory, name)} (${why(error)}). After a restart, this node may admit removed nodes `
        + "until it meets another member."
    })
  return {
    found: yield* load(directory, name),
    save: (contents) =>
      write(`${JSON.stringify({ hostless: 1, ...contents })}\n`).pipe(
        Effect.catchAll(Effect.logError),
        Effect.uninterruptible,
        oneAtATime
      )
  }
})

/** `directory` is the data directory of the `NodeIdentity`. */
export const layer = (directory: string): Layer.Layer<never, IdentityError, ClusterConfig | NodeIdentity> =>
  Layer.effect(MembersStore, make(expandHome(directory)))
