/**
 * Serves one client of the JSON session (`protocol/JsonSession`). The browser's own client runs here in its place, on an
 * ordinary connection to this node, so both have the same keys, accounts, quotas and rules for returning to a seat. This
 * module only translates between that client's API and JSON.
 */
import { Predicate, type Schema, SchemaAST } from "effect"
import { ClientError } from "../../../browser/client/ClientError.ts"
import { ConnectedRoom } from "../../../browser/client/ConnectedRoom.ts"
import * as Opening from "../../../browser/client/Opening.ts"
import type { Clock } from "../../../browser/webrtc/Clock.ts"
import type { Heard } from "../../../core/client/session/Hearing.ts"
import { continues } from "../../../core/client/session/Views.ts"
import { isEqual } from "../../../core/data/StateHash.ts"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import { moveOf } from "../../../core/room/context/RuleNames.ts"
import { actionProblem } from "../../../core/room/Explanations.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { mainRoom, type SeatToken } from "../../../protocol/Ids.ts"
import {
  type Actions,
  type Join,
  JsonRequest,
  jsonSessionVersion,
  type Result,
  type Ticket
} from "../../../protocol/JsonSession.ts"
import { secretIn } from "../../../protocol/LinkParameters.ts"
import { checkJson, fromJson } from "../../../protocol/PlainData.ts"
import { schemaProblem } from "../../../protocol/SchemaProblem.ts"
import type { Elsewhere } from "../../../protocol/Session.ts"
import { awaitsRepair } from "../../../protocol/Subscription.ts"
import type { RoomView } from "../../../protocol/View.ts"
import type { SessionsService } from "../../../services/clients/Sessions.ts"
import { messagesAtOnce, messagesPerSecond } from "../sessions/ClientSession.ts"
import { JsonStates, readTicket } from "./JsonStates.ts"
import { type JsonSocket, JsonWire } from "./JsonWire.ts"
import type { TimeSlices } from "./TimeSlices.ts"

export interface JsonNode {
  readonly sessions: SessionsService
  readonly game: AnyGame
  readonly clock: Clock
  readonly slices: TimeSlices
  /** Receives an exception of this module, after which the connection is closed. */
  readonly failed: (thrown: unknown) => void
}

/** The stand-in's timeouts grow by twice this, so that the node alone decides when a client has been silent for too long. */
const patienceMs = 8_000

const requests: ReadonlyMap<unknown, Schema.Schema.AnyNoContext> = new Map(
  JsonRequest.members.map((schema) => [schema.fields.type.literals[0], schema])
)

const fromUtf8 = new TextDecoder()

/** An invalid message. `problem` has the form `field: text` if there is a field to name. */
interface Invalid {
  readonly type: "invalid"
  readonly problem: string
  readonly isJoin?: boolean
}

const invalid = (problem: string): Invalid => ({ type: "invalid", problem })

/** Most serialisers write a field without a value as null. */
const withoutNulls = ({ ast }: Schema.Schema.AnyNoContext, message: Readonly<Record<string, unknown>>): object => {
  const optional = new Set(SchemaAST.getPropertySignatures(ast).filter((one) => one.isOptional).map(({ name }) => name))
  return Object.fromEntries(
    Object.entries(message).filter(([name, value]) => value !== null || !optional.has(name))
  )
}

/** The same goes for the argument of a move that takes none. */
const withoutNullArgument = ({ moves }: AnyGame, action: unknown): unknown => {
  if (!Predicate.isRecord(action) || action["arg"] !== null || moves[moveOf(action)]?.hasArg !== false) return action
  const { arg: _, ...rest } = action
  return rest
}

const parse = (bytes: Uint8Array): JsonRequest | Invalid => {
  let value: unknown
  try {
    checkJson(bytes)
    value = fromJson(fromUtf8.decode(bytes))
  } catch (error) {
    return invalid(`The message is not valid JSON (${(error as Error).message}).`)
  }
  const schema = requests.get((value as { readonly type?: unknown } | null)?.type)
  if (schema === undefined) return invalid(`type: Expected one of ${[...requests.keys()].join(", ")}.`)
  const request = withoutNulls(schema, value as Readonly<Record<string, unknown>>)
  const problem = schemaProblem(schema, request, true)
  return problem === null ? request as JsonRequest : { ...invalid(problem), isJoin: schema === requests.get("join") }
}

const serverOf = ({ page }: Elsewhere): { readonly url: string; readonly key: string } => ({
  url: new URL(`session?json=${jsonSessionVersion}`, page).href.replace(/^http/, "ws"),
  key: secretIn(new URL(page).hash, "key") ?? ""
})

/** Only the room can tell whether a repeated action was applied, so it is checked here only to name the field in a refusal. */
const resultOf = (game: AnyGame, action: unknown, settled: PromiseSettledResult<void>): Result => {
  if (settled.status === "fulfilled") return { status: "applied" }
  const { message, reason } = settled.reason as ClientError
  if (reason === "unknown" || reason === "cancelled") return { status: reason, message }
  if (reason === "late") return { status: "refused", late: true, message }
  if (game.Action === undefined) return { status: "refused", message }
  return { status: "refused", message: actionProblem(game, action) ?? message }
}

export class JsonPlayer {
  private readonly wire: JsonWire
  private readonly allowance: TokenBucket
  private join: Join | null = null
  private playing: { readonly room: ConnectedRoom; readonly states: JsonStates } | null = null
  /** The requests that came before the player was in the room. Null once it is. */
  private waiting: Array<JsonRequest> | null = []
  private token: string | null = null
  private batch: { readonly number: number; unsettled: Actions | null } = { number: 0, unsettled: null }
  /** The latest view, if it shows the player's seat at this node. */
  private seatedIn: RoomView | null = null
  private servers = "[]"
  private isLeaving = false
  private isFlushDue = false
  private isOver = false

  constructor(private readonly node: JsonNode, socket: JsonSocket, source: Source, version: string) {
    const { clock, game, sessions } = node
    this.allowance = new TokenBucket(messagesPerSecond, messagesAtOnce, clock.nowMs())
    this.wire = new JsonWire(socket, sessions, source, clock, this.soon, () => {
      const { error, isClosed } = this.playing!.room
      // A room that has closed reports why.
      if (!isClosed) this.move(error?.message)
    })
    const { name, tickRate, version: gameVersion } = game
    this.wire.send({ type: "welcome", version: jsonSessionVersion, game: name, gameVersion, tickRate })
    if (version !== `${jsonSessionVersion}`) {
      this.end("version", `This server speaks version ${jsonSessionVersion} of the JSON session. Connect with ?json=1.`)
    } else if (game.ordering === "committed") this.end("invalid", "A committed game has no JSON session.")
  }

  /** `text` is null for a binary frame. */
  received(text: Uint8Array | null): void {
    if (this.isOver) return
    this.wire.heard()
    const request = !this.allowance.take(1, this.node.clock.nowMs())
      ? invalid(`A client may send ${messagesPerSecond} messages a second.`)
      : text === null
      ? invalid("Send JSON in text frames, not binary ones.")
      : parse(text)
    const problem = request.type === "invalid" ? request.problem : this.handle(request)
    if (problem === undefined) return
    this.reject(problem)
    // The client would wait in vain, and then send the same `join` to the next server.
    const isJoin = request.type === "invalid" ? request.isJoin : request.type === "join"
    if (isJoin && this.join === null) this.end("invalid", problem)
  }

  ponged(number: number): void {
    if (this.wire.ponged(number)) this.flushSoon()
  }

  broke(): void {
    this.wire.session.broke()
  }

  gone(): void {
    this.isOver = true
    this.playing?.room.close()
    this.wire.session.gone()
  }

  private readonly soon = (task: () => unknown): void => {
    this.node.slices.add(() =>
      void new Promise((done) => done(task())).catch((thrown: unknown) => {
        this.node.failed(thrown)
        this.move()
      })
    )
  }

  /** The `ClientSession` counts it, and disconnects a client that sends too many. */
  private reject(problem: string): void {
    this.complain(problem)
    this.wire.session.receive(null)
  }

  private complain(problem: string, within = ""): void {
    const field = (within === "" ? /^([^\s:]+): / : /: ([^\s:]+): /).exec(problem)?.[1]
    this.wire.send({ type: "error", field: [within, field].filter(Boolean).join(".") || null, message: problem })
  }

  /** Returns a problem if the request is ignored. */
  private handle(request: JsonRequest): string | void {
    if (request.type === "ping") return this.wire.send({ type: "pong" })
    if (request.type === "join") return this.begin(request)
    if (this.join === null) return "type: The first message must be a join."
    if (request.type === "token") {
      this.token = request.token
      return
    }
    const { playing, waiting } = this
    if (waiting !== null) {
      this.waiting = [...waiting.filter(({ type }) => type !== request.type), request]
      return
    }
    const { room, states } = playing!
    switch (request.type) {
      case "actions":
        return this.act(room, request)
      case "input":
        return this.attempt("input", () => room.setInput(request.input))
      case "ready":
        return room.setReady(request.ready && states.hasOptions(request.options))
      case "add-bot":
        return room.addBot(request.level)
      case "leave":
        this.isLeaving = true
        return this.flushSoon()
    }
  }

  private attempt(field: string, task: () => void): void {
    try {
      task()
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      this.complain(error.message, field)
    }
  }

  private begin(join: Join): string | void {
    if (this.join !== null) return "type: A connection can join only once. Open another one for another room."
    const ticket = join.resume && readTicket(join.resume.ticket)
    if (ticket === null) return "resume.ticket: Expected the ticket of an earlier state."
    const rules = optionRulesOf(this.node.game)
    const options = join.options && { ...rules?.defaults, ...join.options }
    const problem = options && (rules ? schemaProblem(rules.Options, options, true) : undefined)
    if (problem) return `options${/^\S+: /.test(problem) ? "." : ": "}${problem}`
    if (options && !rules && Object.keys(options).length > 0) return "options: This game has no options."
    const isMain = (join.room ?? mainRoom) === mainRoom && !join.unlisted && !join.quickMatch && join.code === undefined
    if (options && isMain) return `options: The room "${mainRoom}" always has the default options. Name another room.`
    this.join = { ...join, ...options && { options } }
    this.token = join.token ?? null
    this.soon(() => this.enter(this.join!, ticket))
  }

  private async enter(join: Join, ticket: Ticket | undefined): Promise<void> {
    const { clock, game } = this.node
    const { endpoint } = this.wire
    const storage = new Map<string, string>()
    const opening = await Opening.open(
      {
        transport: { endpoints: () => Promise.resolve([endpoint]) },
        storage: { getItem: (name) => storage.get(name) ?? null, setItem: (name, text) => void storage.set(name, text) }
      },
      null,
      clock
    )
    if (this.isOver) return
    opening.nodes.answerMs = patienceMs
    // Without a game, the client runs none of its rules, which would have no time limit here.
    const room = new ConnectedRoom({ token: () => this.token, roomList: false }, opening)
    const states = new JsonStates(room, game, join.patches === true, (view) => this.wire.gameOf(view))
    this.playing = { room, states }
    room.client.standIn(join.clientId as SeatToken, join.gameVersion)
    room.seating.newToken = () => join.seatToken as SeatToken
    this.listen(room, states)
    room.start(endpoint)
    const role = join.spectate === true ? "watch" : "play"
    try {
      if (ticket === undefined) {
        // A spectator's request opens a room only with options.
        const opens = role === "watch" && { options: optionRulesOf(game)?.defaults ?? {} }
        await room.finder.enter({ ...opens, ...join }, role, false)
      } else {
        const { seq, tick: clock } = join.resume!
        const position = { ...ticket.position, seq, clock }
        opening.positions.handOver(ticket.room, position)
        states.heard = { epoch: ticket.epoch, view: { ...position, room: ticket.room } } as unknown as Heard
        if (ticket.readyAfter !== undefined) {
          room.client.wasReady = {
            round: ticket.readyAfter,
            options: ticket.readyFor ?? null,
            revision: ticket.readyWith ?? null
          }
        }
        await room.go(() => {
          room.seating.choose({ ...join, room: ticket.room }, role)
          room.seating.retry = { ...ticket.grant && { grant: ticket.grant } }
        })
        room.finder.quick.wait()
      }
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      return this.failed(error)
    }
    room.notices.handedOver()
    const waiting = this.waiting ?? []
    this.waiting = null
    this.flush(true)
    for (const request of waiting) {
      const problem = this.handle(request)
      if (problem !== undefined) this.reject(problem)
    }
  }

  private listen(room: ConnectedRoom, states: JsonStates): void {
    room.updates.add(() => {
      if (this.hasLostSeat(room)) return room.end(new ClientError("token", "Another connection has taken this seat."))
      states.look()
      this.flushSoon()
    })
    room.queued.add((queue) => queue && this.wire.send({ type: "queued", ...queue }))
    room.onHostChange(({ epoch, host }) => this.wire.send({ type: "host-changed", host, epoch }))
    room.onRollback(({ seconds }) => {
      this.flush(true)
      this.wire.send({ type: "rollback", seconds })
    })
    room.onError((error) => {
      if (error.reason === "invalid") this.complain(error.message, "input")
      else if (error.reason === "busy") this.complain(error.message)
      // A repair of the room brings the seat back.
      else if (!awaitsRepair(error.reason)) this.failed(error)
    })
  }

  /**
   * Two nodes would both serve a token that is never replaced. So the player gives way once the same log shows its seat first
   * here and then at another node.
   */
  private hasLostSeat({ client: { play: { seat, shown }, session: { node } }, isClosed }: ConnectedRoom): boolean {
    const { seatedIn } = this
    const holder = seat === null ? undefined : shown?.view.seats[seat]?.node
    if (isClosed || shown === null) return false
    this.seatedIn = holder !== undefined && holder === node?.peerId ? shown.view : null
    return holder !== undefined && this.seatedIn === null && seatedIn?.room === shown.view.room &&
      continues(seatedIn, shown.view)
  }

  private act(room: ConnectedRoom, request: Actions): string | void {
    const { number, seen, since } = request
    const actions = request.actions.map((action) => withoutNullArgument(this.node.game, action))
    if ((seen ?? actions).length !== actions.length) return "seen: Expected one number for each action."
    const { batch: last } = this
    if (isEqual(request, last.unsettled)) return
    if (last.unsettled !== null) return `number: Wait for the results of batch ${last.number} before sending another.`
    if (number < last.number) return `number: Expected a number above ${last.number}.`
    this.batch = { number, unsettled: request }
    this.soon(async () => {
      const { game } = this.node
      // A node would refuse the whole batch for one action that is too large. Every server leaves out the same ones.
      const checked = actions.map((action) => Boundary.actions([action], game.actionBytesMax))
      const fitting = actions.filter((_, at) => typeof checked[at] !== "string")
      const stamps = seen && { seen: seen.filter((_, at) => typeof checked[at] !== "string") }
      const sent = fitting.length === 0 ? [] : room.client.sendBatch({ actions: fitting, number, since, ...stamps })
      const settled = await Promise.allSettled(sent)
      this.batch = { number, unsettled: null }
      // On another server, the batch still has its true result.
      if (this.isOver) return
      this.flush(true)
      const results = checked.map((one, at): Result =>
        typeof one === "string" ? { status: "refused", message: one } : resultOf(game, actions[at], settled.shift()!)
      )
      this.wire.send({ type: "results", number, results })
    })
  }

  /** Ends the session, after the results that the same cause has settled. */
  private failed({ message, reason }: ClientError): void {
    const mayMove = reason === "unreachable" || awaitsRepair(reason) || reason === "cancelled" ||
      (reason === "outdated" && this.join?.gameVersion === undefined)
    if (!mayMove) return void this.node.clock.after(0, () => this.end(reason, message))
    this.move(message)
  }

  /** The client has to continue at another server. */
  private move(why?: string): void {
    if (this.isOver) return
    if (why !== undefined) this.wire.send({ type: "error", field: null, message: why })
    this.isOver = true
    this.wire.socket.end("moving")
  }

  private end(reason: string, message: string): void {
    if (this.isOver) return
    this.flush(true)
    this.isOver = true
    this.wire.send({ type: "end", reason, message })
    this.wire.socket.end("over")
  }

  private flushSoon(): void {
    if (this.isFlushDue) return
    this.isFlushDue = true
    this.soon(() => {
      this.isFlushDue = false
      this.flush(false)
      this.leaveIfAble()
    })
  }

  private flush(isUrgent: boolean): void {
    if (this.playing === null || this.isOver) return
    const { room, states } = this.playing
    const servers = JSON.stringify(room.client.cluster?.elsewhere ?? [])
    if (servers !== this.servers) {
      this.servers = servers
      this.wire.send({ type: "servers", servers: (room.client.cluster?.elsewhere ?? []).map(serverOf) })
    }
    if (this.waiting !== null || (this.wire.isBusy && !isUrgent && !states.isUrgent)) return
    const parts = states.take()
    if (parts !== null) this.wire.sendParts(parts)
  }

  /** A `leave` that the node could not pass on to a host would be lost. */
  private leaveIfAble(): void {
    const client = this.playing?.room.client
    if (!this.isLeaving || client === undefined || (client.session.seat !== null && !client.canLeave)) return
    this.isLeaving = false
    this.wire.heard()
    client.leave()
    this.node.clock.after(0, () => this.end("left", "You have left the room."))
  }
}
