/** A boardgame.io game in plain JavaScript without Vite, under the program's commands and with clients in Node. */
import { Client } from "boardgame.io/client"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { Hostless } from "../../../src/browser/boardgame/index.ts"
import { complete } from "./commands.ts"
import { projectWith } from "./gameFile.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, node, program, temporaryDirectory } from "./nodes.ts"

const source = `
import { INVALID_MOVE } from "boardgame.io/core"
import { fromBoardgameIO } from "hostless/boardgame"

export const Stamps = {
  name: "stamps",
  setup: (_, data) => ({ title: data?.table?.title ?? "", stamps: [] }),
  moves: {
    stamp: ({ G }) => G.stamps.length > 50 ? INVALID_MOVE : void G.stamps.push([Date.now(), Math.random()])
  },
  turn: { maxMoves: 1 },
  ai: { enumerate: () => [{ move: "stamp" }] }
}
export default fromBoardgameIO(Stamps, { numPlayers: 2 })`

const gameFile = (): string =>
  join(projectWith({ "package.json": `{ "type": "module" }`, "game.js": source }, "boardgame.io"), "game.js")

test("simulate plays it through crashes, although it reads the clock", async () => {
  const file = gameFile()
  await complete(join(file, ".."), node, program, "simulate", file, "--seed", "1")
})

test("clients wait for a server, keep their seats, change matches, and continue after a restart", async () => {
  const file = gameFile()
  const { default: game, Stamps } = await import(pathToFileURL(file).href)
  const data = temporaryDirectory()
  const lan = new Lan()
  const serve = () =>
    lan.launch({ command: ["serve", "--game", file], args: ["--data-dir", data], env: relaxed() }).up()
  let urls: ReadonlyArray<string> = []
  const errors: Array<string> = []
  const multiplayer = Hostless({
    game,
    url: () => urls,
    timeoutMs: 2_000,
    setupData: { table: { title: "Friday" } },
    WebSocket: WebSocket as never,
    onError: ({ reason }) => errors.push(reason)
  })
  const [ada, bo] = ["0", "1"].map((playerID) =>
    Client({ game: Stamps, multiplayer, playerID, matchID: "Friday", debug: false })
  )
  const until = (what: string, holds: () => unknown) =>
    eventually(what, async () => holds() || null, { timeoutMs: 120_000 })
  const stamp = async (client: typeof ada, count: number): Promise<void> => {
    await until("the turn", () => client!.getState()?.isConnected && client!.getState()?.isActive)
    client!.moves["stamp"]!()
    await until(`stamp ${count}`, () => [ada, bo].every((one) => one!.getState()?.ctx.turn === count + 1))
  }
  for (const client of [ada, bo]) {
    client!.start()
    onTestFinished(() => client!.stop())
  }
  await until("both failures", () => errors.length === 2)
  const first = await serve()
  urls = [first.page]
  const beforeMs = Date.now()
  await stamp(ada, 1)
  assert.equal(bo!.getState()!.G.title, "Friday")
  assert.isAbove(bo!.getState()!.G.stamps[0][0], beforeMs - 5_000)

  bo!.stop()
  bo!.start()
  await stamp(bo, 2)
  const { G } = ada!.getState()!
  first.signal("SIGTERM")
  await first.end()
  urls = [(await serve()).page]
  await stamp(ada, 3)
  assert.deepEqual(bo!.getState()!.G.stamps.slice(0, 2), G.stamps)

  ada!.updateMatchID("saturday")
  await until("a new match", () => ada!.getState()!._stateID === 0)
  ada!.updateMatchID("Friday")
  await until("the first match", () => ada!.getState()!.log.length === 6)
  assert.deepEqual(errors, ["unreachable", "unreachable"])
})

test("a second client of one player does not keep the other player out", async () => {
  const file = gameFile()
  const { default: game, Stamps } = await import(pathToFileURL(file).href)
  const command = ["serve", "--game", file]
  const { page: url } = await new Lan().launch({ command, args: ["--data-dir", temporaryDirectory()], env: relaxed() })
    .up()
  const enter = (playerID: string) => {
    const errors: Array<string> = []
    const onError = ({ message }: Error) => void errors.push(message)
    const multiplayer = Hostless({ game, url, WebSocket: WebSocket as never, onError })
    const client = Client({ game: Stamps, multiplayer, playerID, matchID: "friday", debug: false })
    client.start()
    onTestFinished(() => client.stop())
    return eventually("a state or an error", async () => errors[0] ?? (client.getState() && "seated"))
  }
  assert.equal(await enter("0"), "seated")
  const [second, other] = await Promise.all([enter("0"), enter("1")])
  assert.match(second, /already taken|All seats/)
  assert.equal(other, "seated")
})
