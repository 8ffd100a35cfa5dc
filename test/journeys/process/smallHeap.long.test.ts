/** A server with a heap of 256 MB gets ever more clients, spectators or rooms. It refuses them, and keeps serving the others. */
import { strict as assert } from "node:assert"
import { randomBytes } from "node:crypto"
import { join } from "node:path"
import { describe, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../dist/browser/client/index.js"
import { PieceReader } from "../../../src/core/client/session/PieceReader.ts"
import { protocolVersion } from "../../../src/protocol/Discovery.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import { readPiece } from "../../../src/protocol/Pieces.ts"
import { isPackedView, readFromNode } from "../../../src/protocol/ViewBits.ts"
import { soaked } from "../../setup/soak.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, figure, keyHeaderOf, Lan, type RealNode, temporaryDirectory } from "./nodes.ts"

const rules = (pieces: number): string => `import { game, Schema } from "hostless/games"
  export default game({
    name: "crowd", players: { max: 8 },
    State: Schema.Struct({ moves: Schema.Int, pieces: Schema.Array(Schema.Struct({ x: Schema.Int, name: Schema.String })) }),
    setup: () => ({ moves: 0, pieces: Array.from({ length: ${pieces} }, (_, x) => ({ x, name: "piece " + x })) }),
    moves: { go: (state) => void state.moves++ }
  })`

const arrivalsAtOnce = 8
/** The crowd keeps coming until this many in a row have been refused. */
const refusalsInARow = 300
const answerWithinMs = 60_000
const restMs = 3_000

const open = new Set<WebSocket>()
/** How many visitors have lost their connection after they got in. */
let dropped = 0

const token = (): string => randomBytes(16).toString("hex")

/** Resolves to whether the visitor got in. Rejects if it was neither let in nor refused. */
type Arrive = (server: RealNode, number: number) => Promise<boolean>

/** `read` returns whether the visitor got in, null if it does not know yet, or an unexpected refusal. */
const visit = (
  server: RealNode,
  number: number,
  query: string,
  talk: (socket: WebSocket) => (data: Buffer) => boolean | Error | null
): Promise<boolean> =>
  new Promise((done, failed) => {
    const headers = { ...keyHeaderOf(server.page), "x-forwarded-for": `10.0.${number >> 8}.${number & 255}` }
    const socket = new WebSocket(`${server.url.replace("http", "ws")}/session${query}`, { headers })
    let isIn = false
    const timeout = AbortSignal.timeout(answerWithinMs)
    timeout.addEventListener("abort", () => failed(new Error(`Visitor ${number} got no answer.`)))
    socket.on("error", (error) => error.message.endsWith("503") ? done(false) : failed(error))
    socket.on("close", (code) => {
      open.delete(socket)
      if (isIn) dropped++
      else if (code === 1013) done(false)
      else failed(new Error(`Visitor ${number} got no answer, but the close code ${code}.`))
    })
    socket.on("open", () => {
      open.add(socket)
      const read = talk(socket)
      socket.on("message", (data: Buffer) => {
        const answer = read(data)
        if (answer instanceof Error) return failed(answer)
        if (answer === null || isIn) return
        isIn = answer
        if (!answer) socket.close()
        done(answer)
      })
    })
  })

/** Speaks a browser's protocol without decoding the views, because thousands of whole clients would starve the server. */
const playerIn = (roomOf: (number: number) => string): Arrive => (server, number) =>
  visit(server, number, "", (socket) => {
    const post = (message: object): void => socket.send(encodeBody(message, "msgpack"))
    const seat = { token: token(), sender: token(), profile: { name: "Ada", color: "#3355aa" } }
    const pieces = new PieceReader()
    post({ _tag: "list-rooms", roomList: false })
    post({ _tag: "join", version: protocolVersion, subscription: 1, room: roomOf(number), seat })
    const pings = setInterval(() => post({ _tag: "ping", at: performance.now(), rests: true }), restMs)
    socket.on("close", () => clearInterval(pings))
    return (body) => {
      const piece = readPiece(body)
      if (piece?.report) post({ _tag: "read", report: piece.report })
      const data = piece === null ? body : pieces.add(piece, 0)
      if (data === null || isPackedView(data)) return null
      const message = readFromNode(data)
      if (message._tag === "seated") return true
      if (message._tag === "busy") return false
      if (message._tag !== "refused") return null
      return message.reason === "too-many-rooms" ? false : new Error(message.detail)
    }
  })

const spectator: Arrive = (server, number) =>
  visit(server, number, "?json=1", (socket) => {
    const room = `room-${number >> 7}`
    socket.send(JSON.stringify({ type: "join", seatToken: token(), clientId: token(), room, spectate: true }))
    return (data) => {
      const start = data.toString("latin1", 0, 200)
      if (!start.startsWith(`{"type":"end"`)) return start.startsWith(`{"type":"state"`) || null
      return /"too-many-rooms"|"busy"/.test(start) ? false : new Error(start)
    }
  })

describe("a server with a heap of 256 MB", () => {
  const crowds: ReadonlyArray<[string, number, Arrive]> = [
    ["JSON spectators", 1_000, spectator],
    ["large rooms", 5_000, playerIn((number) => `room-${number}`)],
    ["clients", 10, playerIn((number) => `room-${number >> 3}`)],
    ["small rooms", 10, playerIn((number) => `room-${number}`)]
  ]

  // The last two need thousands of connections to fill the heap.
  test.each(crowds.slice(0, soaked(2, 4)))("refuses ever more %s, and keeps serving", async (kind, pieces, arrive) => {
    dropped = 0
    onTestFinished(() => open.forEach((socket) => socket.removeAllListeners("message").terminate()))
    const file = join(projectWith({ "game.js": rules(pieces) }), "game.js")
    const limits = ["--max-screens", "16384", "--max-rooms", "10000", "--proxy-hops", "1"]
    const server = await new Lan().start({
      command: ["serve", "--game", file, "--data-dir", temporaryDirectory(), ...limits],
      env: { NODE_OPTIONS: "--max-old-space-size=256" }
    })
    await eventually("readiness", async () => (await fetch(`${server.url}/ready`)).ok || null)
    const first = await connect({ game: (await import(file)).default, url: server.page, room: "first", WebSocket })
    onTestFinished(() => first.close())

    let arrivals = 0
    let admitted = 0
    let refusals = 0
    await Promise.all(Array.from({ length: arrivalsAtOnce }, async () => {
      while (refusals < refusalsInARow) {
        const isIn = await arrive(server, arrivals++).catch(async (cause) => {
          throw new Error(`${admitted} got in.\n${server.stderr.slice(-4_000)}`, { cause })
        })
        admitted += Number(isIn)
        refusals = isIn ? 0 : refusals + 1
      }
    }))
    figure(`${kind} before memory ran short`, admitted, "")

    await first.moves["go"]!()
    assert.match(server.stderr, /memory/)
    assert.deepEqual({ dropped, running: server.running }, { dropped: 0, running: true })
  })
})
