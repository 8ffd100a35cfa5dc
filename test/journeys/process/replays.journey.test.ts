/** Replays with real processes, on both storages. */
import assert from "node:assert/strict"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import type { GameRoom, ReplayRoom } from "../../../src/browser/client/index.ts"
import { firstRowInCi } from "../../setup/slow.ts"
import { eventually, run, temporaryDirectory } from "./nodes.ts"
import { hasPostgres, session } from "./postgres.ts"
import { setup, withToken } from "./setups.ts"

const source = `import { game, move, Schema } from "hostless/games"
export default game({
  name: "notes", players: { max: 2 }, replays: { keepMs: 3_600_000 }, Effect: Schema.String,
  State: Schema.Record({ key: Schema.String, value: Schema.Array(Schema.String) }),
  setup: () => ({}),
  join: (state, ctx) => void (state[ctx.seat] = []),
  view: (state) => Object.values(state).flat().length,
  privateView: (state, seat) => state[seat],
  moves: {
    note: move(Schema.String, (state, text, ctx) => void state[ctx.seat].push(text)),
    finish: (_, ctx) => ctx.end({ winner: ctx.seat })
  }
})`

firstRowInCi(test)(["one server", "runners and gateways"] as const)(
  "%s: a replay is whole across a kill, can be exported, and is erased",
  async (name, { skip }) => {
    if (name !== "one server" && !hasPostgres) skip()
    const servers = await setup(name, { source })
    await servers.start()
    const [ada, bo] = [await servers.join("ada", "table"), await servers.join("bo", "table")] as Array<GameRoom>
    const live: Array<string> = []
    ada!.onView((view) => live.push(JSON.stringify([view, ada!.privateView])))
    const note = (room: GameRoom, text: string) =>
      room.moves["note"]!(text).then(() => eventually("the view", async () => ada!.view === room.view || null))
    for (let round = 0; round < 40; round++) {
      await note(ada!, `Ada's secret ${round} ${"x".repeat(500)}`)
      await note(bo!, `Bo's secret ${round}`)
      if (round === 20) await servers.kill().then(() => servers.start())
    }
    await ada!.moves["finish"]!()
    const id = await eventually("the id", async () => ada!.result?.replay ?? null)
    await servers.kill()
    await servers.start()

    const watch = (account: string) =>
      servers.join(account, "table", 1, undefined, undefined, { replay: id }) as Promise<ReplayRoom>
    const past = await watch("ada")
    const seen = new Set<string>()
    for (past.pause(); past.result === null; await past.step()) seen.add(JSON.stringify([past.view, past.privateView]))
    assert.equal(new Set(live).size, 81)
    assert.deepEqual([...seen].slice(-81), [...new Set(live)])
    await assert.rejects(watch("eve"), { reason: "locked" })

    const listed = await run(["replay", "list", "--url", servers.url], withToken)
    assert.match(listed.stdout, new RegExp(`${id} +table `))
    const file = join(temporaryDirectory(), "match.jsonl")
    await run(["replay", "export", "table", "--url", servers.url, "--out", file], withToken)
    const lines = readFileSync(file, "utf8").trim().split("\n").map((line) => JSON.parse(line))
    assert.deepEqual([lines[0].id, lines.at(-1).view, lines.at(-1).seats[2].privateView.length], [id, 80, 40])

    const holdsSecret = async (): Promise<boolean> => {
      if (servers.database !== null) {
        const sql = await session(servers.database.url)
        return JSON.stringify(await sql("SELECT encode(bytes, 'escape') FROM hostless_replay_pieces")).includes(
          "secret"
        )
      }
      const directory = join(servers.disks[0]!, "data")
      return readdirSync(directory).filter((one) => one.includes(".replays"))
        .some((one) => readFileSync(join(directory, one)).includes("Bo's secret"))
    }
    assert.ok(await holdsSecret())
    for (const room of [ada!, bo!]) room.close()
    await servers.backend.erase("bo", { force: true })
    assert.ok(!await holdsSecret())
    await assert.rejects(watch("ada"), { reason: "no-room" })
    assert.doesNotMatch(servers.logs(), /replay/)
  }
)
