import { assert, describe, it } from "@effect/vitest"
import { Effect, Option, Redacted } from "effect"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { choose, type Chosen, fileName } from "../../src/programs/node/Invitations.ts"
import { invitation, otherInvitation } from "../layers/network/private/nodes.ts"

const directory = Effect.acquireRelease(
  Effect.sync(() => mkdtempSync(join(tmpdir(), "hostless-invitation-"))),
  (path) => Effect.sync(() => rmSync(path, { recursive: true }))
)
const text = Redacted.value(invitation)
const plain = (
  { guest, invitation, showsInvitation }: Chosen
) => [invitation && Redacted.value(invitation), guest, showsInvitation]

describe("a node's invitation", () => {
  it.effect("is absent by default, new with --private, and never shown if it was given", () =>
    Effect.gen(function*() {
      assert.deepEqual(plain(yield* choose({ join: undefined })), [undefined, false, false])
      const [a, b] = yield* Effect.replicateEffect(Effect.map(choose({ join: undefined, private: true }), plain), 2)
      assert.deepEqual([a![0] === b![0], a![1], a![2]], [false, false, true])
      assert.deepEqual(plain(yield* choose({ join: { invitation } })), [text, true, false])
      assert.deepEqual(plain(yield* choose({ join: { invitation }, private: true })), [text, false, false])
    }))

  it.scopedLive("survives a restart, with or without the option", () =>
    Effect.gen(function*() {
      const [founder, guest] = [Option.some(join(yield* directory, "new")), Option.some(yield* directory)]
      const [created] = plain(yield* choose({ join: undefined, private: true, dataDir: founder }))
      assert.deepEqual(plain(yield* choose({ join: undefined, private: true, dataDir: founder })), [
        created,
        false,
        true
      ])
      assert.deepEqual(plain(yield* choose({ join: undefined, dataDir: founder })), [created, false, false])
      yield* choose({ join: { invitation }, dataDir: guest })
      assert.deepEqual(plain(yield* choose({ join: undefined, dataDir: guest })), [text, true, false])
      if (process.platform !== "win32") assert.equal(statSync(join(Option.getOrThrow(guest), fileName)).mode & 0o77, 0)
    }))

  it.scopedLive("is kept when another replaces it", () =>
    Effect.gen(function*() {
      const path = yield* directory
      for (const one of [invitation, otherInvitation]) {
        yield* choose({ join: { invitation: one }, dataDir: Option.some(path) })
      }
      assert.deepEqual(JSON.parse(readFileSync(join(path, fileName), "utf8")).earlier, [text])
    }))

  it.scopedLive("stops the node if its file is damaged, without quoting it", () =>
    Effect.gen(function*() {
      const path = yield* directory
      const typo = JSON.stringify({ hostless: 1, invitation: text.slice(0, -1), guest: false, earlier: [] })
      for (const [content, problem] of [["", "damaged"], [typo, "damaged"], ["{\"hostless\":2}", "Upgrade"]] as const) {
        writeFileSync(join(path, fileName), content)
        const { detail } = yield* Effect.flip(choose({ join: undefined, dataDir: Option.some(path) }))
        assert.include(detail, problem)
        assert.notInclude(detail, "h1-")
      }
    }))

  it.scopedLive("does not bring another cluster's Raft log along, unless --private asks for that", () =>
    Effect.gen(function*() {
      const path = yield* directory
      mkdirSync(join(path, "raft"))
      const given = { join: { invitation }, dataDir: Option.some(path) }
      assert.include((yield* Effect.flip(choose(given, "raft"))).detail, "Use another --data-dir")
      yield* choose({ ...given, private: true }, "raft")
      assert.isTrue((yield* choose(given, "raft")).guest)
    }))
})
