/** `PageStore` in the data directory, in a file that only this user can read. */
import { Effect, Layer, Option, Schema } from "effect"
import { basename, dirname, join } from "node:path"
import { PeerId } from "../../../protocol/Ids.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Contents, PageStore, type Store } from "../../clients/sessions/PageStore.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"

export const fileName = "page.json"
/** A larger file was not written by hostless. */
const fileBytesMax = 256 * 1024

const File = Schema.parseJson(Schema.Struct({ hostless: Schema.Literal(1), peerId: PeerId, ...Contents.fields }))

const empty: Contents = { access: null, bots: [] }

const load = Effect.fnUntraced(function*(directory: string, name: string, peerId: PeerId) {
  const text = yield* Effect.tryPromise({
    try: () => WholeFile.read(directory, name, fileBytesMax),
    catch: (error) =>
      `Cannot read ${join(directory, name)} (${(error as Error).message}), so the page has a temporary link. `
      + "The file is left as it is. Make it readable and restart the node to get the earlier link back."
  })
  if (text === null) return empty
  const file = Schema.decodeOption(File)(text)
  if (Option.isNone(file)) {
    yield* Effect.logWarning(
      `${join(directory, name)} cannot be read, so the page has a new link. Open the link that this node prints.`
    )
    return empty
  }
  // A copy of the directory that was given a new id must not share the original's keys.
  return file.value.peerId === peerId ? { access: file.value.access, bots: file.value.bots } : empty
})

const make = Effect.fnUntraced(function*(directory: string, name: string, peerId: PeerId): Effect.fn.Return<Store> {
  yield* Effect.ignore(Effect.tryPromise(() => WholeFile.sweep(directory, name)))
  const found = yield* Effect.catchAll(
    load(directory, name, peerId),
    (problem) => Effect.as(Effect.logWarning(problem), null)
  )
  if (found === null) return { found: empty, save: () => Effect.void }
  let contents: Contents = found
  const oneAtATime = yield* Effect.makeSemaphore(1)
  const write = Effect.tryPromise({
    try: () => WholeFile.replace(directory, name, `${JSON.stringify({ hostless: 1, peerId, ...contents })}\n`),
    catch: (error) =>
      `Cannot write ${join(directory, name)} (${(error as Error).message}). `
      + "Open pages and their bots may not resume after a restart."
  }).pipe(Effect.catchAll(Effect.logWarning), Effect.uninterruptible, oneAtATime.withPermits(1))
  return {
    found,
    save: (change) =>
      Effect.suspend(() => {
        contents = { ...contents, ...change }
        return write
      })
  }
})

/** `directory` is the data directory of the `NodeIdentity`, whose lock also protects this file. */
export const layer = (directory: string): Layer.Layer<never, never, NodeIdentity> =>
  Layer.effect(PageStore, Effect.flatMap(NodeIdentity, ({ peerId }) => make(expandHome(directory), fileName, peerId)))

/**
 * For a server that owns the storage in `file`. It keeps no bots, because a gateway has a new id at each start, and so
 * could not find their seats.
 */
export const layerBeside = (file: string, peerId: PeerId): Layer.Layer<never> =>
  Layer.effect(
    PageStore,
    Effect.map(make(dirname(file), `${basename(file)}.${fileName}`, peerId), ({ found, save }): Store => ({
      found,
      save: ({ access }) => access === undefined ? Effect.void : save({ access })
    }))
  )
