/** A group stored in a directory survives restarts, and damage is reported. */
import { Context, Effect, Layer, Scope } from "effect"
import { existsSync, readdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { fresh } from "../../../../src/core/raft/Entry.ts"
import * as RaftGroupStorageKept from "../../../../src/layers/consensus/group/RaftGroupStorageKept.ts"
import { GroupId, PeerId } from "../../../../src/protocol/Ids.ts"
import { RaftGroupStorage } from "../../../../src/services/consensus/RaftGroupStorage.ts"
import { children } from "../../../setup/children.ts"
import { inDirectory } from "../raft/inDirectory.ts"

const [first, second] = ["aaaaaaaaaaaaaaaa", "bbbbbbbbbbbbbbbb"].map((id) => GroupId.make(id)) as [GroupId, GroupId]
const self = PeerId.make("00000001-0000-4000-8000-000000000000")
const begun = fresh(initial([self]))

describe("a group in a directory", () => {
  const thread = children()("sqliteThread")

  /** One run of a node. */
  const life = <A, E>(directory: string, use: (storage: RaftGroupStorage["Type"]) => Effect.Effect<A, E>) =>
    Effect.runPromise(Effect.scoped(Effect.gen(function*() {
      const context = yield* Layer.buildWithScope(
        RaftGroupStorageKept.layer({ directory, thread }),
        yield* Scope.Scope
      )
      return yield* use(Context.get(context, RaftGroupStorage))
    })))

  it("survives a restart, with its log", () =>
    inDirectory(async (directory) => {
      assert.isNull(await life(directory, (storage) => storage.last))
      await life(directory, (storage) =>
        Effect.gen(function*() {
          const log = yield* storage.begin({ group: first, welcomedAt: 7, dissolved: [second] }, begun)
          assert.deepStrictEqual(yield* log.load, begun)
          yield* log.write([{ ...begun, keepTo: 0, hardState: { term: 3, vote: self, commit: 0 } }])
        }))
      const last = await life(directory, (storage) =>
        Effect.flatMap(storage.last, (last) =>
          last === null
            ? Effect.succeed(null)
            : Effect.map(last.storage.load, (stored) => ({ kept: last.kept, stored }))))
      assert.deepStrictEqual(last?.kept, { group: first, welcomedAt: 7, dissolved: [second] })
      assert.deepStrictEqual(last?.stored?.hardState, { term: 3, vote: self, commit: 0 })
    }))

  it("is discarded for the next group, even one with the same id", () =>
    inDirectory(async (directory) => {
      await life(directory, (storage) =>
        Effect.gen(function*() {
          for (const group of [first, second, second]) yield* storage.begin({ group, welcomedAt: -1 }, begun)
        }))
      assert.deepStrictEqual(readdirSync(directory).sort(), ["group.json", `log-${second}`])
    }))

  it("is reported and left unchanged if it is damaged", () =>
    inDirectory(async (directory) => {
      writeFileSync(join(directory, RaftGroupStorageKept.fileName), "{")
      const detail = await life(directory, () => Effect.succeed("nothing was wrong")).catch((cause: unknown) =>
        String((cause as { readonly detail?: string }).detail ?? JSON.stringify(cause))
      )
      assert.include(detail, join(directory, RaftGroupStorageKept.fileName))
      assert.isTrue(existsSync(join(directory, RaftGroupStorageKept.fileName)))
    }))
})
