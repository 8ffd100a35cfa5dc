/** Real servers whose game has bugs in a file beside its rules. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/index.ts"
import { Machine } from "./deployments.ts"
import { projectWith } from "./gameFile.ts"
import { keptSeats } from "./journey.ts"
import { agreed, eventually, Lan, RealNode, temporaryDirectory, untilAll } from "./nodes.ts"
import { listed, withoutMajority } from "./peers.ts"
import { postgres } from "./postgres.ts"

const rules = (isCommitted: boolean) => `import { game, move, Schema } from "hostless/games"
import { draw, late } from "./deck.mjs"
export default game({
  name: "bugs", tickRate: 10, players: { max: 2 },
  ${
    isCommitted
      ? `ordering: "committed"`
      : `lifetime: { roomMs: 864e5 }, timers: { turn: (moves, ctx) => (late(moves), ctx.emit(null)) }`
  },
  State: Schema.Array(Schema.String), Effect: Schema.Null, setup: () => [], step: () => {},
  moves: { play: move(Schema.String, (moves, word, ctx) => word === "wait" ? ctx.after(14_000, "turn") : moves.push(draw(word))) }
})`

const broken = `let words = null
const dictionary = () => {
  if (words !== null) return words
  words = new Set()
  for (const endMs = performance.now() + 700; performance.now() < endMs;);
  return words.add("word")
}
export const draw = (move) => {
  if (move === "word" && !dictionary().has(move)) throw new Error("the dictionary is half-built")
  const hand = []
  if (move === "first") Promise.reject(new Error("nobody awaits this"))
  while (move === "hoard") hand.push(0.5)
  while (move === "draw");
  return move
}
export const late = (moves) => movse.push("late")`

const fixed = `export const draw = (move) => move\nexport const late = (moves) => moves.push("late")`

const server = `export default {
  onEffect: (_, { room }) => console.error("deadline in " + room),
  onError: ({ error, result, room, rule }) => console.error(["onError", room, rule, result, error.name].join(" "))
}`

const patiently = { timeoutMs: 90_000 }

export const until = (what: string, holds: () => unknown) =>
  eventually(what, async () => await holds() || null, patiently)

export type Kind = "Raft" | "bully" | "UDP" | "committed" | "runners"

export const buggyServers = async (kind: Kind, count: number, moreArgs: ReadonlyArray<string> = []) => {
  const project = projectWith({ "game.mjs": rules(kind === "committed"), "deck.mjs": broken, "server.mjs": server })
  const [lan, file] = [new Lan(), join(project, "game.mjs")]
  const addresses = Array.from({ length: count }, () => lan.nextAddress())
  const database = kind === "runners" && count > 1 ? (await postgres()).url : null
  const machines = addresses.map((ip) => {
    const args = [
      ...`serve --ip ${ip} --http-port 0 --cluster ${lan.cluster} --discovery-port ${lan.discoveryPort}`.split(" "),
      ...Object.entries({ "--game": file, "--server": join(project, "server.mjs") })
        .flat(),
      ...database === null ? ["--data-dir", temporaryDirectory()] : [],
      ...{
        Raft: listed(addresses),
        bully: withoutMajority,
        UDP: [...withoutMajority, "--transport", "udp"],
        committed: listed(addresses),
        runners: ["--storage", database ?? "embedded"]
      }[kind],
      ...moreArgs
    ]
    return new Machine(() => new RealNode(ip, ip, args, keptSeats))
  })
  const nodes = () => machines.map(({ node }) => node)
  const ready = async () => {
    await untilAll(
      "a whole cluster",
      nodes(),
      (status, all) =>
        kind === "runners"
          ? status.sharding!.isReady && status.sharding!.runners.length === count
          : agreed(status, all) && (kind === "bully" || kind === "UDP" || status.election.voters.length === count),
      patiently
    )
  }
  const start = () => Promise.all(machines.map((machine) => machine.start())).then(ready)
  await start()
  const { default: game } = await import(pathToFileURL(file).href)
  return {
    nodes,
    ready,
    lines: (pattern: RegExp) => nodes().flatMap(({ stderr }) => stderr.match(pattern) ?? []),
    enter: async (room: string, spectate = false) => {
      const url = () => nodes().filter(({ running }) => running).map(({ page }) => page)
      const entered = await connect({ game, url, room, spectate, ...patiently, WebSocket: WebSocket as never })
      onTestFinished(entered.close)
      return entered
    },
    deployFix: async () => {
      await Promise.all(nodes().map((node) => node.kill()))
      writeFileSync(join(project, "deck.mjs"), fixed)
      await start()
    }
  }
}

/** One player's move loops, while another plays in a second room. */
export const survivesLoop = async (
  kind: Kind,
  move: "draw" | "hoard",
  moreArgs: ReadonlyArray<string> = []
): Promise<void> => {
  const { deployFix, enter, lines, nodes, ready } = await buggyServers(kind, 3, moreArgs)
  const [ada, bo] = [await enter("a"), await enter("b")]
  await ada.moves.play("first")
  // This rule is slow enough to cost its server the role of host, but no server may cut it short.
  await ada.moves.play("word")
  await ready()
  let result: string | undefined
  ada.moves.play(move).then(() => result = "applied", ({ reason }) => result = reason)
  const waits: Array<number> = []
  const play = async () => {
    const began = performance.now()
    await bo.moves.play(`${waits.length}`)
    waits.push(performance.now() - began)
  }
  await until(
    "the verdict",
    () => play().then(() => result && ada.connection.status === "suspended" && lines(/^onError/gm)[0])
  )
  await ready().then(play)
  assert.equal(result, "refused")
  assert.deepEqual(bo.view, waits.map((_, at) => `${at}`))
  assert.include(lines(/^onError.*/gm), "onError a moves.play suspended RuleTimeout")
  assert.isTrue(nodes().every(({ running }) => running))
  assert.lengthOf(lines(/^onError.*/gm), 1, lines(/^onError.*|room held back/gm).join())

  await deployFix()
  await until("the room to resume", () => ada.connection.status === "connected")
  await ada.moves.play(move)
  assert.deepEqual(ada.view, ["first", "word", move])
}
