import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import * as RunnerData from "../../src/layers/node/RunnerData.ts"
import { logTo } from "../layers/cluster/signals/play.ts"

const place = { address: "10.0.0.1", port: 43234 }
const wanted = { game: "pong", cluster: "lan", place, voters: [place], isChosen: true, recovers: true }
const [own, backup] = ["pong-lan-10.0.0.1-43234-1", "pong-lan-10.0.0.2-43234-1"]

const dataDirWith = (...names: ReadonlyArray<string>): string => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-test-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  for (const name of names) mkdirSync(join(directory, name, "runners"), { recursive: true })
  return directory
}

it.live("--recover without data says where it looked, and leaves nothing that would hide the backup", () =>
  Effect.gen(function*() {
    const parent = dataDirWith(join("nested", backup))
    const { detail } = yield* Effect.flip(RunnerData.find(parent, wanted))
    assert.include(detail, `no data of game "pong" and cluster "lan" in ${parent}`)
    assert.deepStrictEqual(readdirSync(parent), ["nested"])
  }))

it.live("--recover names the data that it passes over", () =>
  Effect.gen(function*() {
    const [parent, lines] = [dataDirWith(own, backup), [] as Array<string>]
    const { dataDir } = yield* logTo(lines)(RunnerData.find(parent, wanted))
    assert.strictEqual(dataDir, join(parent, own))
    assert.include(lines.join(), `unused=${join(parent, backup)}`)
  }))
