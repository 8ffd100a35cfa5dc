/** Three processes of a committed game restart with a new version, one after the other. */
import { join } from "node:path"
import { assert, test } from "vitest"
import { eventually, Lan, type RealNode, temporaryDirectory } from "./nodes.ts"
import { versionFiles } from "./versionFiles.ts"

/** The bots print every view, so the output shows what was acknowledged. */
const source = (version: number): string => `
import { game, Schema } from "hostless/games"
export default game({
  name: "counting", version: ${version}, tickRate: 4, ordering: "committed",
  State: Schema.Struct({ v${version}: Schema.Int, migratedAt: Schema.Array(Schema.Int) }),
  Input: Schema.Literal("tap"),
  migrations: ${version === 1 ? "{}" : "{ 1: ({ v1, migratedAt }) => ({ v2: v1, migratedAt: [...migratedAt, v1] }) }"},
  setup: () => ({ v${version}: 0, migratedAt: [] }),
  step: (state, inputs) => void (state.v${version} += inputs.length),
  view: (state) => [state.v${version}, ...state.migratedAt],
  bot: ({ view }) => (console.error("view " + JSON.stringify(view)), { input: "tap" })
})`

const lastView = ({ stderr }: RealNode): ReadonlyArray<number> =>
  JSON.parse([...stderr.matchAll(/^view (\[.*\])$/gm)].at(-1)?.[1] ?? "[0]")

const playsBeyond = (node: RealNode, count: number) =>
  eventually(`${node.name} to play beyond ${count}`, async () => lastView(node)[0]! > count ? lastView(node) : null)

test("the match continues from the newest state, and the old version can take it back", async () => {
  const directory = temporaryDirectory()
  const lan = new Lan()
  const pathOf = versionFiles(directory, source)
  const start = (name: string, version: number, ...more: ReadonlyArray<string>) =>
    lan.start({
      name,
      command: ["play", pathOf(version), "--headless", "--bots", "1"],
      args: ["--data-dir", join(directory, name), ...more]
    })
  const a = await start("a", 1)
  const [b, c] = await Promise.all([start("b", 1), start("c", 1)])
  await eventually("three voters", async () => {
    const all = await Promise.all([a, b, c].map((node) => node.status()))
    return all.every(({ election }) => election.voters.length === 3) || null
  })
  await playsBeyond(c, 10)

  await a.kill()
  const newA = await start("a", 2)
  await playsBeyond(b, lastView(b)[0]! + 5)
  assert.notInclude(newA.stderr, "view [")
  await Promise.all([b.kill(), c.kill()])
  const acknowledged = Math.max(lastView(b)[0]!, lastView(c)[0]!)

  const newB = await start("b", 2)
  const [, migratedAt, ...again] = await playsBeyond(newA, acknowledged + 5)
  assert.isAtLeast(migratedAt!, acknowledged)
  assert.isEmpty(again)
  const newC = await start("c", 2)
  assert.deepStrictEqual((await playsBeyond(newC, acknowledged)).slice(1), [migratedAt])

  await Promise.all([newA, newB, newC].map((node) => node.kill()))
  const [oldB] = await Promise.all(["b", "a", "c"].map((name) => start(name, 1, "--undo-version", "2")))
  assert.lengthOf(await playsBeyond(oldB!, acknowledged), 1)
})
