/** A client of the JSON session in virtual time. It does only what docs/json-session.md says, and checks every message. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { applyPatch } from "rfc6902"
import { sourceOf } from "../../src/core/network/admission/Source.ts"
import { JsonPlayer } from "../../src/layers/clients/json/JsonPlayer.ts"
import { TimeSlices } from "../../src/layers/clients/json/TimeSlices.ts"
import { JsonMessage, type State } from "../../src/protocol/JsonSession.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { isGateway } from "./harness/Driver.ts"
import { pipe } from "./harness/endpoint.ts"
import type { Running } from "./harness/Running.ts"

type Message<Type> = Extract<JsonMessage, { type: Type }>

let secrets = 0
export const secret = () => (++secrets).toString(16).padStart(32, "a")

const validate = Schema.validateSync(JsonMessage, { onExcessProperty: "error" })

export class JsonClient {
  state: State & { view: { moves: ReadonlyArray<number>; held: number } } = null!
  readonly messages: Array<JsonMessage> = []
  readonly events: Array<unknown> = []
  /** The server that it is connected to, or null. */
  node: string | null = null
  closedBy: string | null = null
  connections = 0
  bytesPerMs = Infinity
  /** A frozen program neither reads nor answers pings. */
  isFrozen = false
  answersPings = true
  readonly join: object
  private ticket = ""
  private batch: { type: "actions"; number: number; since: number; actions: ReadonlyArray<unknown> } | null = null
  private number = 0
  private write = (_text: string): void => {}
  private hangUp = (): void => {}
  private isStopped = false

  /** With null for `join`, the story sends its own. */
  constructor(
    private readonly running: Running,
    private readonly world: World,
    join: object | null,
    first?: string,
    private readonly version = "1"
  ) {
    this.join = join && { type: "join", seatToken: secret(), clientId: secret(), ...join } as never
    this.connect(first)
  }

  get end(): Message<"end"> | undefined {
    return this.of("end")[0]
  }

  of<Type extends JsonMessage["type"]>(type: Type): Array<Message<Type>> {
    return this.messages.filter((one): one is Message<Type> => one.type === type)
  }

  send(message: object | string): void {
    this.write(typeof message === "string" ? message : JSON.stringify(message))
  }

  async until<A>(holds: () => A, withinMs = 60_000): Promise<NonNullable<A>> {
    for (const endMs = this.world.nowMs + withinMs; this.world.nowMs < endMs; await this.world.sleep(10)) {
      const value = holds()
      if (value) return value
    }
    throw new Error(`stuck: ${holds}; the last messages were ${JSON.stringify(this.messages.slice(-3)).slice(0, 900)}`)
  }

  async joined(): Promise<this> {
    await this.until(() => this.state ?? this.end)
    assert.equal(this.end, undefined)
    return this
  }

  async act(...actions: ReadonlyArray<unknown>): Promise<Message<"results">["results"]> {
    const number = ++this.number
    this.batch = { type: "actions", number, since: this.state.seq, actions }
    this.send(this.batch)
    return (await this.until(() => this.of("results").findLast((one) => one.number === number))).results
  }

  /** Loses the connection, with everything that is on its way. */
  drop(): void {
    this.hangUp()
  }

  stop(): void {
    this.isStopped = true
    this.hangUp()
  }

  private connect(preferred?: string): void {
    const { running, world } = this
    const entrances = running.nodes.some(isGateway) ? running.nodes.filter(isGateway) : running.nodes
    const node = preferred ?? entrances[this.connections % entrances.length]!
    const server = running.servers.listening(node)
    this.connections++
    if (server === null) return void world.after(250, () => this.connect())
    const path = { isCut: () => this.isFrozen, bytesPerMs: () => this.bytesPerMs }
    const [down, up] = [pipe(world, path), pipe(world, path)]
    let [isClientOpen, isServerOpen, text] = [true, true, Buffer.alloc(0)]
    const toClient = (deliver: () => void, bytes = 0) =>
      void (isServerOpen && down(() => isClientOpen && deliver(), bytes))
    const toServer = (deliver: () => void) => up(() => isServerOpen && deliver())
    const lost = (): void => {
      if (!isClientOpen) return
      isClientOpen = false
      this.node = null
      server.onExit.delete(killed)
      toServer(() => player.gone())
      if (this.end === undefined && !this.isStopped && this.join !== null) world.after(100, () => this.connect())
    }
    const killed = (): void => {
      isServerOpen = false
      lost()
    }
    server.onExit.add(killed)
    const failed = (thrown: unknown) => world.log(`Node stopped: ${(thrown as Error).stack}`)
    const { clock } = server.thread
    const player: JsonPlayer = new JsonPlayer(
      { sessions: server.screens, game: running.release.game, clock, slices: new TimeSlices(clock), failed },
      {
        isOpen: () => isServerOpen,
        bufferedBytes: () => 0,
        write: (bytes, isLast) =>
          toClient(() => {
            text = Buffer.concat([text, bytes])
            if (!isLast) return
            this.received(validate(JSON.parse(text.toString())))
            text = Buffer.alloc(0)
          }, bytes.length),
        ping: (number) => toClient(() => this.answersPings && toServer(() => player.ponged(number))),
        end: (why) => {
          if (!isServerOpen) return
          toClient(() => {
            this.closedBy = why
            lost()
          })
          isServerOpen = false
          world.after(0, () => player.gone())
        }
      },
      sourceOf("127.0.0.1"),
      this.version
    )
    this.node = node
    this.hangUp = lost
    this.write = (message) => void (isClientOpen && toServer(() => player.received(Buffer.from(message))))
    if (this.join === null) return
    const { state, ticket } = this
    this.send({ ...this.join, ...state && { resume: { ticket, seq: state.seq, tick: state.tick } } })
    if (this.batch !== null) this.send(this.batch)
  }

  private received(message: JsonMessage): void {
    this.messages.push(message)
    if (message.type === "results") this.batch = null
    if (message.type !== "state" && message.type !== "patch") return
    this.state = structuredClone(message.type === "state" ? message.state : this.state)
    if (message.type === "patch") assert.deepEqual(applyPatch(this.state, [...message.patch]).filter(Boolean), [])
    this.ticket = message.ticket ?? this.ticket
    this.events.push(...message.eventsMissed ? ["gap"] : [], ...message.events?.map(({ event }) => event) ?? [])
  }
}
