/** Hidden cards on real servers. `test/secrets/hidden.test.ts` compares the exact bytes in virtual time. */
import { strict as assert } from "node:assert"
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { isDeepStrictEqual } from "node:util"
import { build } from "vite"
import { onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import * as Session from "../../src/core/screen/State.ts"
import { step } from "../../src/core/screen/Step.ts"
import { viewCodec } from "../../src/core/screen/ViewCodec.ts"
import { protocolVersion } from "../../src/protocol/Discovery.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { type InputNumber, mainRoom } from "../../src/protocol/Ids.ts"
import type { ScreenMessage } from "../../src/protocol/Session.ts"
import { guard } from "../../src/protocol/Validation.ts"
import { RoomView } from "../../src/protocol/View.ts"
import { readFromNode } from "../../src/protocol/ViewBits.ts"
import { playerOf, tokenOf } from "../actions/tab.ts"
import { sessionOf } from "../layers/screens/screenClient.ts"
import { fixedHand, type Hand, showdown, type View } from "../secrets/showdown.ts"
import { relaxed } from "./machine.ts"
import { agreed, eventually, Lan, now, type RealNode, temporaryDirectory, untilAll } from "./nodes.ts"

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url))
const until = (what: string, holds: () => boolean) => eventually(what, async () => holds() || null, { everyMs: 20 })

const gameFile = async (): Promise<string> => {
  const outDir = temporaryDirectory()
  const rollupOptions = { output: { entryFileNames: "showdown.mjs" } }
  const ssr = pathOf("../secrets/showdown.ts")
  await build({ configFile: false, publicDir: false, logLevel: "silent", build: { ssr, outDir, rollupOptions } })
  mkdirSync(join(outDir, "node_modules"))
  symlinkSync(pathOf("../.."), join(outDir, "node_modules/hostless"))
  for (const name of ["effect", "@noble", "msgpackr"]) {
    symlinkSync(pathOf(`../../node_modules/${name}`), join(outDir, "node_modules", name))
  }
  writeFileSync(join(outDir, "game.mjs"), `import { showdown } from "./showdown.mjs"\nexport default showdown("tick")`)
  return join(outDir, "game.mjs")
}

/** These messages describe the cluster and the connection, and differ between any two runs. */
const aboutCluster = ["welcome", "cluster", "round-trips", "host-changed", "pong", "seated"]

class Client {
  session: Session.State
  /** The game data received, without repeats. */
  readonly received: Array<unknown> = []
  private settled = 0
  private readonly socket: WebSocket

  constructor(node: RealNode, number: number, isPlayer: boolean) {
    this.session = Session.initial({ version: protocolVersion, isView: guard(RoomView), sender: tokenOf(100 + number) })
    this.socket = new WebSocket(...sessionOf(node.page)).on("error", () => {}).on("message", (data: Buffer) => {
      const message = readFromNode(new Uint8Array(data))!
      if (![...aboutCluster, "snapshot", "delta", "view"].includes(message._tag)) this.received.push(message)
      this.put({ _tag: "received", message })
    })
    const timer = setInterval(() => this.send({ _tag: "ping", at: 0 }), 100)
    onTestFinished(() => {
      clearInterval(timer)
      this.socket.terminate()
    })
    this.put({ _tag: "enter", room: mainRoom, player: isPlayer ? playerOf(number) : null })
    if (number % 2 === 0) this.put({ _tag: "reads", codec: viewCodec(showdown("tick")) })
  }

  get shown() {
    return this.session.views.shown
  }

  get hand(): Hand | undefined {
    return this.shown?.own?.privateView as Hand | undefined
  }

  send(message: ScreenMessage): void {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(encodeBody(message, "msgpack"))
  }

  async act(action: unknown): Promise<void> {
    const id = this.settled
    this.put({ _tag: "action", id, action })
    await until("the action's result", () => this.settled > id)
  }

  private put(input: Session.Input): void {
    const { outputs, state } = step(this.session, input, now())
    this.session = state
    for (const output of outputs) {
      if (output._tag === "send") this.send(output.message)
      if (output._tag === "action-settled") this.settled++
      if (output._tag !== "viewed") continue
      const { own, view: { clock: _clock, lineage: _lineage, seats: _seats, seq: _seq, ...view } } = output.shown
      // A player's first views may arrive before it has a seat.
      if (state.seat !== null && own === undefined) continue
      if (!isDeepStrictEqual(this.received.at(-1), { view, own })) this.received.push({ view, own })
    }
  }
}

const play = async (file: string, pick: 1 | 2) => {
  const nodes = await new Lan().startAll(3, { command: ["serve", "--game", file], env: relaxed() })
  await untilAll("one host", nodes, (one, all) => agreed(one, all) && one.peers.length === 2)
  const roles = await Promise.all(nodes.map(async (node) => (await node.status()).role))
  const [host, door] = [nodes[roles.indexOf("host")]!, nodes[roles.indexOf("peer")]!]
  const player = new Client(door, 1, true)
  await until("the player's hand", () => player.hand !== undefined)
  const opponent = new Client(door, 2, true)
  await until("the opponent's hand", () => opponent.hand !== undefined)
  const observers = [opponent, new Client(door, 3, false), new Client(door, 4, false)]
  await until("the spectators' views", () => observers.every(({ shown }) => shown !== null))

  await player.act({ swap: player.hand!.cards[0] })
  await player.act({ swap: 0 })
  await until("the secret pick", () => {
    player.send({ _tag: "inputs", epoch: player.shown!.epoch, inputs: [[1 as InputNumber, pick]] })
    return player.hand?.pick === pick
  })
  const [hand, { epoch }] = [player.hand, player.shown!]
  await host.kill()
  await until("a new host", () => [player, ...observers].every(({ shown }) => shown!.epoch > epoch))
  assert.deepEqual([player.hand, opponent.hand!.cards], [hand, fixedHand])
  await player.act({ swap: hand!.cards[1] })
  const hashes = (await door.status()).players.map(({ inputHash }) => inputHash)
  const hidden = observers.map(({ received }) => [...received])
  await player.act("reveal")
  const card = player.hand!.cards[pick]
  await until("the revealed card", () => observers.every(({ shown }) => (shown!.view.game as View).table[0] === card))
  await Promise.all(nodes.map((node) => node.kill()))
  return { hands: [hand!.cards, player.hand!.cards], hashes, hidden }
}

test("an opponent and spectators get the same game data in two games with different hidden cards", async () => {
  const file = await gameFile()
  const [one, other] = [await play(file, 1), await play(file, 2)]
  assert.notDeepEqual(one.hands, other.hands)
  assert.ok(one.hidden.every((received) => received.length > 0))
  assert.deepEqual([one.hidden, one.hashes], [other.hidden, other.hashes])
})
