/** Actions through real nodes, sockets and SIGKILL. */
import { Effect } from "effect"
import { transformSync } from "esbuild"
import { readFileSync } from "node:fs"
import { assert, test } from "vitest"
import { WebSocket } from "ws"
import { sendBursts } from "../actions/bursts.ts"
import type { Dial } from "../actions/shapes.ts"
import { sessionOf } from "../layers/screens/screenClient.ts"
import { gameFile } from "./gameFile.ts"
import { relaxed } from "./machine.ts"
import { agreed, Lan, RealNode, split, temporaryDirectory, untilAll } from "./nodes.ts"

const notebookFile = (): string => {
  const source = readFileSync(new URL("../actions/notebook.ts", import.meta.url), "utf8")
  const { code } = transformSync(source.replace("../../src/games/Game.ts", "hostless/games"), { loader: "ts" })
  return gameFile(`${code}\nexport default notebook("tick")`)
}

interface Cluster {
  readonly doors: () => ReadonlyArray<RealNode>
  readonly failover: () => Promise<unknown>
}

/** Three nodes. A killed host restarts from its data directory. */
const nodes = async (command: ReadonlyArray<string>): Promise<Cluster> => {
  const lan = new Lan()
  const options = [1, 2, 3].map((n) => ({
    command,
    name: `n${n}`,
    address: lan.nextAddress(),
    args: ["--no-preempt", "--data-dir", temporaryDirectory()],
    env: relaxed()
  }))
  const all = await Promise.all(options.map((one) => lan.start(one)))
  const settled = () => untilAll("one host", all, (status, statuses) => agreed(status, statuses) && status.clock > 0)
  await settled()
  let { host } = split(all, await settled())
  return {
    doors: () => all.filter(({ running }) => running),
    failover: async () => {
      const at = all.indexOf(host)
      await host.kill()
      await untilAll("a new host", all.toSpliced(at, 1), agreed)
      all[at] = await lan.start(options[at])
      host = split(all, await settled()).host
    }
  }
}

/** Three voting runners and two gateways. The room's owner is killed, and restarts. */
const runners = async (file: string): Promise<Cluster> => {
  const lan = new Lan()
  const start = (address: string, ...args: ReadonlyArray<string>) =>
    new RealNode(address, address, [...args, "--game", file, "--ip", address, "--http-port", "0"], relaxed()).up()
  const addresses = [1, 2, 3].map(() => lan.nextAddress())
  const directories = addresses.map(() => temporaryDirectory())
  const runner = (at: number) =>
    start(addresses[at]!, "runner", "--storage", `raft:${addresses}`, "--data-dir", directories[at]!)
  const all = await Promise.all([0, 1, 2].map(runner))
  const peers = addresses.flatMap((address) => ["--peer", address])
  const gateways = await Promise.all([1, 2].map(() => start(lan.nextAddress(), "gateway", ...peers)))
  const ready = () =>
    untilAll("ready runners", all, ({ sharding }) => sharding!.isReady && sharding!.runners.length === 3)
  const owner = async (among: ReadonlyArray<RealNode>) => {
    const statuses = await untilAll("an owner", among, (_, found) => found.some(({ players }) => players.length > 0))
    return among[statuses.findIndex(({ players }) => players.length > 0)]!
  }
  await ready()
  return {
    doors: () => gateways,
    failover: async () => {
      const at = all.indexOf(await owner(all))
      await all[at]!.kill()
      await owner(all.toSpliced(at, 1))
      all[at] = await runner(at)
      await ready()
    }
  }
}

const dialling = ({ doors }: Cluster): Dial => (attempt, receive) => {
  const [url, options] = sessionOf(doors()[attempt % doors().length]!.page)
  const socket = new WebSocket(url, options).on("error", () => {}).on("message", (body) => receive(body as Buffer))
  return {
    isAlive: () => socket.readyState <= WebSocket.OPEN,
    send: (body) => void (socket.readyState === WebSocket.OPEN && socket.send(body)),
    close: () => socket.terminate()
  }
}

const shapes: Record<string, (file: string) => Promise<Cluster>> = {
  mesh: (file) => nodes(["play", file, "--headless"]),
  servers: (file) => nodes(["serve", "--game", file, "--quorum"]),
  runners
}

test.each(Object.keys(shapes))(
  "%s: 1,000 actions per client are applied exactly once and in order through stalls, reconnects and ten failovers",
  async (shape) => {
    const cluster = await shapes[shape]!(notebookFile())
    const bursts = sendBursts({ dial: dialling(cluster), failover: Effect.promise(cluster.failover) }, 10, 100)
    assert.isNull(await Effect.runPromise(Effect.scoped(bursts)))
  }
)
