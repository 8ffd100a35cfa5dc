/**
 * The event relay's state machine: it tracks clients and channels, routes events and refuses what exceeds the limits.
 * It has no clock or I/O: times are passed in (milliseconds) and actions are returned.
 *
 * Clients per channel, channels, silent connections, kinds per sender and refused lines are all bounded.
 */
import {
  type ClientId,
  decodeFromMember,
  defaultChannel,
  type FromMember,
  kindsMax,
  parse,
  type Reason
} from "../../../protocol/EventRelay.ts"
import type { Source } from "../admission/Source.ts"
import { WaitingRoom } from "../admission/WaitingRoom.ts"
import { Channel, type Client } from "./Channel.ts"
import { helloIn, sourceOf, trimmed } from "./Incoming.ts"
import { KindGate } from "./KindGate.ts"
import * as Lines from "./Lines.ts"
import type { Output } from "./Output.ts"

/** About the size of a reader's queue. Beyond it, the oldest lines are dropped. */
const charactersMax = 256 * 1024

interface Sent {
  readonly line: string
  readonly key: string | null
}

/**
 * Buffers the lines sent while a new connection is still unclassified, so that a plain client or listener does not miss
 * them.
 */
class FirstMoment {
  /** The first line number that each unclassified client is owed, in arrival order. */
  private readonly unknown = new Map<Client, number>()
  private lines: Array<Sent> = []
  private characters = 0
  /** The number of lines dropped from the front of `lines`. */
  private passed = 0

  arrived(client: Client): void {
    this.unknown.set(client, this.passed + this.lines.length)
  }

  sent(line: Sent): void {
    if (this.unknown.size === 0) return
    this.lines.push(line)
    this.characters += line.line.length
    while (this.characters > charactersMax) this.drop(1)
  }

  /** Marks a client as classified and returns the lines sent since it connected. */
  known(client: Client): ReadonlyArray<Sent> {
    const from = this.unknown.get(client)
    if (from === undefined) return []
    this.unknown.delete(client)
    const missed = this.lines.slice(Math.max(0, from - this.passed))
    const [first = Infinity] = this.unknown.values()
    this.drop(first - this.passed)
    return missed
  }

  private drop(count: number): void {
    for (const { line } of this.lines.splice(0, Math.max(0, Math.min(count, this.lines.length)))) {
      this.characters -= line.length
      this.passed++
    }
  }
}

interface RateLimits {
  readonly perSecondMin: number
  readonly perSecondMax: number
}

/** The load since the last step. */
interface Load {
  readonly readers: number
  /** The number of readers whose events had to be queued. */
  readonly behind: number
  /** The relay's own lag, in milliseconds. */
  readonly lagMs: number
}

/** If more than this fraction of the readers is behind, the rate is too high. */
const behindShareMax = 0.25
/** A relay that lags by more than this is overloaded. */
const lagMsMax = 100
/** The number of steps without overload that raise the lowest rate to the highest. */
const stepsToRecover = 20

/**
 * A channel's rate limit for the next step. It adapts to the load, by additive increase and multiplicative decrease as in
 * TCP congestion avoidance.
 *
 * One slow reader among many does not lower the rate. It just skips events.
 */
const nextRate = (perSecond: number, load: Load, { perSecondMax, perSecondMin }: RateLimits): number => {
  const tooMuch = load.lagMs > lagMsMax || (load.readers > 0 && load.behind / load.readers > behindShareMax)
  return tooMuch
    ? Math.max(perSecondMin, perSecond / 2)
    : Math.min(perSecondMax, perSecond + (perSecondMax - perSecondMin) / stepsToRecover)
}

export interface HubLimits {
  /**
   * The maximum number of clients per channel that have sent something. Local clients are admitted up to twice this
   * number.
   */
  readonly channelClientsMax: number
  /** The maximum number of channels. Local clients can open up to twice this number. */
  readonly channelsMax: number
  /**
   * The maximum number of connections that have sent nothing. Beyond it, the oldest from the address with the most is
   * evicted.
   */
  readonly silentMax: number
  /** The upper and lower bounds of the rate limit, in events per second for each sender and kind. */
  readonly perSecondMax: number
  readonly perSecondMin: number
  /** A client that sends nothing for this long becomes a listener on the default channel. */
  readonly listensAfterMs: number
  /** A silent member that asked for heartbeats is pinged after `askAfterMs` and disconnected after `silentAfterMs`. */
  readonly askAfterMs: number
  readonly silentAfterMs: number
  /** The number of refused lines after which a client is disconnected. */
  readonly refusedLinesMax: number
}

export const defaultLimits: HubLimits = {
  channelClientsMax: 256,
  channelsMax: 1_024,
  silentMax: 256,
  perSecondMax: 30,
  perSecondMin: 1,
  listensAfterMs: 250,
  askAfterMs: 5_000,
  silentAfterMs: 15_000,
  refusedLinesMax: 32
}

/** Each address may use at most one in this many of the silent connections. */
const silentSources = 4

/** Local clients get twice the limit, so that remote clients cannot lock them out. */
const shareOf = ({ source }: Client): number => source.isHere ? 2 : 1

export class Hub {
  readonly clients = new Set<Client>()
  readonly channels = new Map<string, Channel>()
  /** The clients that have sent nothing yet, in arrival order. */
  private readonly silent = new Set<Client>()
  private readonly waiting: WaitingRoom<Client>
  /** The clients that have events held back by the rate limit. */
  private readonly holding = new Set<Client>()
  private readonly firstMoment = new FirstMoment()
  private out: Array<Output> = []
  private nowMs = 0

  constructor(readonly limits: HubLimits = defaultLimits) {
    const { silentMax } = limits
    this.waiting = new WaitingRoom({
      each: Math.ceil(silentMax / silentSources),
      strangers: silentMax,
      here: silentMax
    })
  }

  arrive(
    id: ClientId,
    source: Source,
    nowMs: number
  ): { readonly client: Client; readonly outputs: ReadonlyArray<Output> } {
    const client: Client = {
      id,
      source,
      since: nowMs,
      stage: "new",
      name: null,
      channel: null,
      heartbeat: false,
      heardAtMs: nowMs,
      askedAtMs: nowMs,
      refusedLines: 0,
      hasSpoken: false,
      gate: null
    }
    const outputs = this.at(nowMs, () => {
      const oldest = this.waiting.enter(client, source)
      if (oldest !== null) {
        this.end(oldest, "too many silent connections", "Send any line, even a blank one, to keep the connection open.")
      }
      this.clients.add(client)
      this.silent.add(client)
      this.firstMoment.arrived(client)
    })
    return { client, outputs }
  }

  /** Handles a line that is already known to be valid UTF-8 and within the length limit. */
  line(client: Client, line: string, nowMs: number): ReadonlyArray<Output> {
    return this.at(nowMs, () => {
      if (client.stage === "over") return
      client.heardAtMs = nowMs
      if (client.stage === "member") return this.fromMember(client, trimmed(line))
      if (!client.hasSpoken && !this.begin(client, line)) return
      if (trimmed(line) !== "") this.castPlain(client, line)
    })
  }

  /** Handles input that is not a valid line. */
  refuse(client: Client, reason: Reason, detail: string, nowMs: number): ReadonlyArray<Output> {
    return this.at(nowMs, () => {
      if (client.stage !== "over") this.refused(client, reason, detail)
    })
  }

  /** Records a sign of life other than a line. */
  heard(client: Client, nowMs: number): void {
    client.heardAtMs = nowMs
  }

  /** Removes a client whose connection has closed or must be closed. */
  gone(client: Client, reason: Reason, detail: string, nowMs: number): ReadonlyArray<Output> {
    return this.at(nowMs, () => this.end(client, reason, detail))
  }

  /** Runs the timers that are due. With `silence`, also checks all clients for missed heartbeats, which is slower. */
  tick(nowMs: number, silence: boolean): ReadonlyArray<Output> {
    return this.at(nowMs, () => {
      // Promote listeners first, so that they receive the events released below.
      for (const client of this.silent) {
        if (nowMs - client.since < this.limits.listensAfterMs) break
        if (client.stage === "new") this.listen(client)
      }
      for (const client of this.holding) {
        for (const { kind, value } of client.gate!.due(nowMs)) this.castEvent(client, value, kind)
        if (client.gate!.nextDueMs === null) this.holding.delete(client)
      }
      if (silence) { for (const client of this.clients) this.askOrEnd(client) }
    })
  }

  /** Adjusts each channel's rate limit to the load. `isBehind` reports whether a client lagged since the last call. */
  adapt(lagMs: number, isBehind: (client: Client) => boolean, nowMs: number): ReadonlyArray<Output> {
    return this.at(nowMs, () => {
      for (const channel of this.channels.values()) {
        let behind = 0
        for (const client of channel.clients) if (isBehind(client)) behind++
        const rate = nextRate(channel.perSecond, { readers: channel.clients.size, behind, lagMs }, this.limits)
        if (rate === channel.perSecond) continue
        channel.perSecond = rate
        for (const { gate } of channel.clients) if (gate !== null) gate.perSecond = rate
        this.cast(channel, null, Lines.rate(rate, nowMs), null, "rate")
      }
    })
  }

  // ---------------------------------------------------------------- clients

  private at(nowMs: number, run: () => void): ReadonlyArray<Output> {
    this.nowMs = nowMs
    run()
    const outputs = this.out
    this.out = []
    return outputs
  }

  /** Classifies a client by its first line. Returns whether that line must still be forwarded. */
  private begin(client: Client, line: string): boolean {
    client.hasSpoken = trimmed(line) !== ""
    const hello = helloIn(line)
    if (hello === null) return client.stage === "plain" || this.enter(client, defaultChannel, "plain", null)
    if (hello === "malformed") {
      this.end(client, "not understood", Lines.helloAdvice)
      return false
    }
    if (client.stage === "plain") {
      // Its blank lines had announced it on the default channel.
      this.cast(client.channel!, client, Lines.left(client, this.nowMs), null, null)
      this.leaveChannel(client)
      client.stage = "new"
    }
    client.heartbeat = hello.heartbeat ?? false
    this.enter(client, hello.channel ?? defaultChannel, "member", hello.name)
    return false
  }

  private enter(client: Client, name: string, stage: "plain" | "member", called: string | null): boolean {
    const channel = this.channelOf(name, client)
    if (channel === null) {
      this.end(client, "too many channels", `The relay has reached its limit of ${this.limits.channelsMax} channels.`)
      return false
    }
    if (channel.speaking >= this.limits.channelClientsMax * shareOf(client)) {
      this.leaveChannel(client)
      this.end(
        client,
        "channel full",
        `This channel has reached its limit of ${this.limits.channelClientsMax} clients.`
      )
      return false
    }
    this.leaveChannel(client)
    this.speaks(client)
    // `leaveChannel` may have deleted this same channel.
    this.channels.set(name, channel)
    client.channel = channel
    client.stage = stage
    client.name = called
    channel.clients.add(client)
    channel.speaking++
    const missed = this.firstMoment.known(client)
    if (stage === "member") this.tell(client, Lines.welcome(client, channel, this.nowMs))
    else for (const { key, line } of missed) this.tell(client, line, key)
    this.cast(channel, client, Lines.joined(client, this.nowMs), null, null)
    return true
  }

  private channelOf(name: string, client: Client): Channel | null {
    const known = this.channels.get(name)
    if (known !== undefined) return known
    if (this.channels.size >= this.limits.channelsMax * shareOf(client)) return null
    return new Channel(name, this.limits.perSecondMax)
  }

  private listen(client: Client): void {
    const channel = this.channelOf(defaultChannel, client)
    if (channel === null) return
    this.channels.set(channel.name, channel)
    client.stage = "listener"
    client.channel = channel
    channel.clients.add(client)
    for (const { key, line } of this.firstMoment.known(client)) this.tell(client, line, key)
  }

  /** Stops counting a client as silent, because it has sent something or left. */
  private speaks(client: Client): void {
    this.silent.delete(client)
    this.waiting.leave(client, client.source)
  }

  private leaveChannel(client: Client): void {
    const { channel } = client
    if (channel === null) return
    client.channel = null
    channel.clients.delete(client)
    if (client.stage === "plain" || client.stage === "member") channel.speaking--
    if (channel.clients.size === 0) this.channels.delete(channel.name)
  }

  private end(client: Client, reason: Reason, detail: string, said: "gone" | "leave" = "gone"): void {
    if (client.stage === "over") return
    const { channel } = client
    const known = client.stage === "plain" || client.stage === "member"
    this.leaveChannel(client)
    client.stage = "over"
    client.gate = null
    this.clients.delete(client)
    this.speaks(client)
    this.holding.delete(client)
    this.firstMoment.known(client)
    if (channel !== null && known) {
      const line = said === "leave" ? Lines.left(client, this.nowMs) : Lines.gone(client, reason, this.nowMs)
      this.cast(channel, client, line, null, null)
    }
    if (reason !== "closed" && reason !== "reset") this.tell(client, Lines.bye(reason, detail))
    this.out.push({ _tag: "end", client, reason, detail })
  }

  private askOrEnd(client: Client): void {
    if (!client.heartbeat) return
    const { askAfterMs, silentAfterMs } = this.limits
    if (this.nowMs - client.heardAtMs >= silentAfterMs) {
      this.end(client, "silent", `The client did not respond for ${silentAfterMs / 1000} s.`)
    } else if (this.nowMs - client.heardAtMs >= askAfterMs && this.nowMs - client.askedAtMs >= askAfterMs) {
      client.askedAtMs = this.nowMs
      this.tell(client, Lines.ping(this.nowMs), "ping")
    }
  }

  // ---------------------------------------------------------------- incoming messages

  private fromMember(client: Client, line: string): void {
    if (line === "") return
    const value = parse(line)
    const message = value === undefined ? null : decodeFromMember(value)
    if (message === null) {
      const what = value === undefined ? "The line is not valid JSON." : "The line is not a valid member message."
      return this.refused(client, "not understood", what)
    }
    this.handle(client, message, line)
  }

  private handle(client: Client, message: FromMember, line: string): void {
    const source = "send" in message ? sourceOf(line, "send") : "ping" in message ? sourceOf(line, "ping") : ""
    if (source === null) this.refused(client, "not understood", "The message is nested too deeply.")
    else if ("send" in message) this.send(client, source, message.kind ?? null)
    else if ("history" in message) {
      this.tell(client, Lines.history(client.channel!.recent.last(message.history), this.nowMs), "history")
    } else if ("bye" in message) this.end(client, "closed", "said bye", "leave")
    else if ("ping" in message) this.tell(client, Lines.pong(source, this.nowMs), "pong")
  }

  private send(client: Client, event: string, kind: string | null): void {
    if (kind === null) return this.castEvent(client, event, null)
    client.gate ??= new KindGate(kindsMax, client.channel!.perSecond)
    const passes = client.gate.offer(kind, event, this.nowMs)
    if (passes === null) this.refused(client, "too many kinds", `A sender can use at most ${kindsMax} kinds.`)
    else if (passes) this.castEvent(client, event, kind)
    else this.holding.add(client)
  }

  private refused(client: Client, reason: Reason, detail: string): void {
    client.refusedLines++
    if (client.refusedLines >= this.limits.refusedLinesMax) {
      this.end(client, "too many refused lines", `${client.refusedLines} lines were refused; the last: ${detail}`)
    } else {
      this.tell(client, Lines.refused(reason, detail), "error")
      this.out.push({ _tag: "refused", client, reason, detail })
    }
  }

  // ---------------------------------------------------------------- outgoing events

  private castEvent(from: Client, event: string, kind: string | null): void {
    const channel = from.channel!
    const toMembers = Lines.event(from, event, kind, ++channel.seq, this.nowMs)
    channel.recent.add(toMembers)
    this.cast(channel, from, toMembers, event, kind === null ? null : `${from.id} ${kind}`)
  }

  private castPlain(from: Client, line: string): void {
    const channel = from.channel!
    const toMembers = Lines.plainEvent(from, line, ++channel.seq, this.nowMs)
    channel.recent.add(toMembers)
    this.cast(channel, from, toMembers, line, null)
  }

  private cast(
    channel: Channel,
    except: Client | null,
    toMembers: string,
    toPlain: string | null,
    key: string | null
  ): void {
    this.out.push({ _tag: "cast", channel, except, toMembers, toPlain, key })
    if (toPlain !== null && channel.name === defaultChannel) this.firstMoment.sent({ line: toPlain, key })
  }

  private tell(to: Client, line: string, key: string | null = null): void {
    this.out.push({ _tag: "tell", to, line, key })
  }
}
