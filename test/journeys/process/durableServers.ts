/** Three real servers with the command line of docs/servers.md. They find each other only through `--peer`. */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/index.ts"
import { projectWith } from "./gameFile.ts"
import { keptSeats } from "./journey.ts"
import { relaxed } from "./machine.ts"
import { agreed, Lan, RealNode, run, temporaryDirectory, untilAll } from "./nodes.ts"
import { listed } from "./peers.ts"

/** The migration of a room with this move never returns. */
export const poison = -13

/** Version 2 has another state, but the same view. */
const rules = (ordering: string, version: number) => `import { game, move, Schema } from "hostless/games"
const [wrap, unwrap] = ${
  version === 1 ? "[(moves) => moves, (moves) => moves]" : "[(moves) => ({ moves }), ({ moves }) => moves]"
}
const migrate = (moves) => { while (moves.includes(${poison})); return wrap(moves) }
export default game({
  name: "list", version: ${version}, tickRate: 10, players: { max: 2 }, ordering: "${ordering}",
  ${
    version === 1
      ? "State: Schema.Array(Schema.Int)"
      : "State: Schema.Struct({ moves: Schema.Array(Schema.Int) }), migrations: { 1: migrate }"
  },
  Effect: Schema.Int, setup: () => wrap([]), step: () => {}, view: unwrap,
  moves: {
    play: move(Schema.Int, (state, number, ctx) => {
      unwrap(state).push(number)
      ctx.emit(number)
    })
  }
})`

const server = (sink: string) => `import { appendFileSync } from "node:fs"
export default { onEffect: (move, { key }) => appendFileSync(${JSON.stringify(sink)}, move + " " + key + "\\n") }`

export const patiently = { timeoutMs: 90_000 }

export const threeServers = (kind: "Raft" | "committed") => {
  const sink = join(temporaryDirectory(), "effects")
  writeFileSync(sink, "")
  const release = (version: number) =>
    join(
      projectWith({ "game.mjs": rules(kind === "committed" ? kind : "tick", version), "server.mjs": server(sink) }),
      "game.mjs"
    )
  let file = release(1)
  const lan = new Lan()
  const machines = new Map([..."ABC"].map((name) => [name, { ip: lan.nextAddress(), disk: temporaryDirectory() }]))
  const nodes: Record<string, RealNode> = {}
  const running = () => Object.values(nodes).filter((node) => node.running)

  const launch = async (name: string) => {
    const { disk, ip } = machines.get(name)!
    const args = [
      ...`serve --name ${name} --ip ${ip} --http-port 0 --cluster ${lan.cluster}`.split(" "),
      ...`--discovery-port ${new Lan().discoveryPort} --control-port 50010`.split(" "),
      ...Object.entries({ "--game": file, "--server": join(file, "../server.mjs"), "--data-dir": disk })
        .flat(),
      ...listed(Array.from(machines.values(), (peer) => peer.ip))
    ]
    nodes[name] = await new RealNode(name, ip, args, { ...relaxed(), ...keptSeats }).up()
  }

  const home = new Map<string, string>()
  const storage = { getItem: (key: string) => home.get(key) ?? null, setItem: home.set.bind(home) }
  const open = async (name = "table") => {
    const { default: game } = await import(pathToFileURL(file).href)
    const url = () => running().map(({ page }) => page)
    const room = await connect({ game, url, storage, room: name, ...patiently, WebSocket: WebSocket as never })
    onTestFinished(room.close)
    return room
  }

  return {
    nodes,
    open,
    /** Servers and pages run this version from their next start. */
    install: (version: number) => void (file = release(version)),
    keysOf: (move: number) =>
      new Set(readFileSync(sink, "utf8").split("\n").filter((line) => line.startsWith(`${move} `))).size,
    start: (names: string) => Promise.all([...names].map((name) => launch(name))),
    stop: async (names: string) => {
      for (const name of names) {
        nodes[name]!.signal("SIGTERM")
        assert.equal((await nodes[name]!.end()).code, 0)
      }
    },
    wipe: (name: string) => void (machines.get(name)!.disk = temporaryDirectory()),
    allVote: () =>
      untilAll(
        "all to vote",
        running(),
        (status, all) => agreed(status, all) && all.every(({ peerId }) => status.election.voters.includes(peerId)),
        patiently
      ),
    voters: (name: string, command: string, ...args: ReadonlyArray<string>) =>
      run(["voters", command, "--url", nodes[name]!.page, ...args]),
    /** Returns a function that makes a move, and checks that all earlier ones are there. */
    enter: async () => {
      const room = await open()
      const [moves, rollbacks]: [Array<number>, Array<unknown>] = [[], []]
      room.onRollback((rollback) => rollbacks.push(rollback))
      return async () => {
        await room.moves.play(moves.push(moves.length) - 1)
        assert.deepEqual([room.view, rollbacks], [moves, []])
      }
    }
  }
}
