/** Homes on an internet in memory: peer connections that take time and can be cut, and a meeting server with frames. */
import { Effect } from "effect"
import type { Drivers } from "../../../../src/browser/webrtc/Bridge.ts"
import { channelClosed, Kind, type MeetingEvent, type RtcEvent } from "../../../../src/browser/webrtc/Driver.ts"
import { FrameRelay } from "../../../../src/core/network/routes/FrameRelay.ts"
import { Witness } from "../../../../src/core/network/Witness.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { readToServer } from "../../../../src/protocol/MeetFrames.ts"
import { Bottleneck } from "./bottleneck.ts"

/** The one-way delay between any two machines. */
export const delayMs = 20
/** How long a relay's client takes at most to give up a connection that it has checked. */
const failMs = 12_500
const silentMs = 3_500
const url = "ws://meet"

type Reach = "direct" | "turn" | null

interface Home {
  /** Counts the changes of address. Connections from an earlier address deliver nothing. */
  address: number
  isOffline: boolean
  /** What the page sends when it closes. */
  readonly wills: Map<string, () => void>
  /** Each reconnects a socket to the meeting server, if it is broken. */
  readonly checks: Set<() => void>
  readonly up: Bottleneck
  readonly down: Bottleneck
}

interface End {
  readonly n: number
  readonly address: number
  readonly emit: (event: RtcEvent) => void
  peer: End | null
  reach: Reach
  isClosed: boolean
}

export const make = Effect.fnUntraced(
  function*(options: { readonly roomBytes?: number; readonly isMeet?: boolean; readonly hasWitness?: boolean } = {}) {
    const { isMeet = true, hasWitness = isMeet, roomBytes = isMeet ? 1e9 : 0 } = options
    const clock = yield* Effect.clock
    const nowMs = (): number => clock.unsafeCurrentTimeMillis()
    const agenda: Array<{ readonly atMs: number; readonly act: () => void }> = []
    const later = (act: () => void): void => void agenda.push({ atMs: nowMs() + delayMs, act })
    const silences: typeof agenda = []
    const failures: typeof agenda = []
    const narrowed = new Set<Bottleneck>()
    let runs = 0
    const startMeet = () =>
      new FrameRelay({ roomBytes, totalBytes: 1e12 }, hasWitness ? new Witness(String(++runs).padStart(32, "0")) : null)
    let frames = startMeet()
    yield* Effect.forkScoped(Effect.forever(Effect.delay(
      Effect.sync(() => {
        for (const list of [agenda, silences, failures]) {
          while (list[0] !== undefined && list[0].atMs <= nowMs()) list.shift()!.act()
        }
        for (const link of narrowed) link.advance(delayMs / 2)
        frames.report(nowMs())
      }),
      delayMs / 2
    )))

    const homes: Array<Home> = []
    const home = (n: number): Home =>
      homes[n] ??= {
        address: 0,
        isOffline: false,
        wills: new Map(),
        checks: new Set(),
        up: new Bottleneck(),
        down: new Bottleneck()
      }
    const isAt = ({ address, n }: { n: number; address: number }): boolean =>
      !home(n).isOffline && home(n).address === address
    const ends: Array<End> = []
    const members = new Set<(event: MeetingEvent) => void>()
    const sockets = new Set<{ readonly n: number; readonly drop: () => void; readonly redial: () => void }>()
    const internet = {
      /** How two homes can connect. A connection that needs more than this delivers nothing. */
      reach: (_a: number, _b: number): Reach => "direct",
      /** Whether the meeting server passes a frame on. */
      passes: (): boolean => true,
      /** The meeting server stops. Returns a function that starts its next run. */
      stopMeet: (): () => void => {
        const rejoin = internet.leaveMeet(homes.map((_, n) => n))
        return () => {
          frames = startMeet()
          rejoin()
        }
      },
      /** These homes lose the meeting server. Returns a function that ends this. */
      leaveMeet: (some: ReadonlyArray<number>): () => void => {
        const lost = [...sockets].filter(({ n }) => some.includes(n))
        for (const { drop } of lost) drop()
        return () => lost.forEach((socket) => sockets.has(socket) && socket.redial())
      },
      /** The frames that the meeting server has been sent. */
      frames: [] as Array<Uint8Array>,
      created: (): number => ends.length,
      open: (): number => ends.filter(({ isClosed }) => !isClosed).length,
      /** Limits a home's link in each direction. */
      narrow: (n: number, bytesPerMs: number): void => {
        for (const link of [home(n).up, home(n).down]) {
          link.bytesPerMs = bytesPerMs
          if (link.isNarrow) narrowed.add(link)
        }
      },
      /** The bytes that a home has received while its link was narrow. */
      receivedBytes: (n: number): number => home(n).down.carriedBytes,
      move: (n: number): void => void home(n).address++,
      kill: (n: number): void => void (home(n).isOffline = true),
      /** The home is back online, at another address. */
      revive: (n: number): void => {
        home(n).isOffline = false
        internet.move(n)
        home(n).checks.forEach((check) => check())
      },
      closePage: (n: number): void => {
        home(n).wills.forEach((send) => send())
        for (const end of ends) if (end.n === n) carry(end, { _tag: "message", bytes: Uint8Array.of(Kind.goodbye) })
        internet.kill(n)
      }
    }
    const reachOf = (a: End, b: End): Reach =>
      isAt(a) && isAt(b) ? internet.reach(Math.min(a.n, b.n), Math.max(a.n, b.n)) : null
    const deliver = (end: End, event: RtcEvent): void => later(() => end.isClosed || end.emit(event))
    const carry = (end: End, event: RtcEvent): void => {
      const reach = end.peer && end.reach && reachOf(end, end.peer)
      if (reach !== "direct" && (reach !== "turn" || end.reach !== "turn")) return
      const link = [home(end.n).up, home(end.peer!.n).down].find(({ isNarrow }) => isNarrow)
      if (link === undefined) return deliver(end.peer!, event)
      if (event._tag === "closed") link.drop(end)
      link.add(end, event._tag === "hint" ? 1 : 0, "bytes" in event ? event.bytes.length : 1, () => {
        if (event._tag === "closed" || isAt(end)) deliver(end.peer!, event)
        else link.drop(end)
      })
    }
    const through = (link: Bottleneck, bytes: number, act: () => void): void =>
      link.isNarrow ? link.add("meet", 0, bytes, () => later(act)) : later(act)

    const driversOf = (n: number): Drivers => ({
      rtc: (role, emit) => {
        const end: End = { n, address: home(n).address, emit, peer: null, reach: null, isClosed: false }
        const sdp = String(ends.push(end) - 1)
        const describe = (): void => {
          deliver(end, { _tag: "description", sdp })
          deliver(end, { _tag: "candidate", candidate: `candidate:${sdp} typ srflx` })
        }
        if (role === "offer") describe()
        return (command) => {
          if (command._tag === "description") {
            end.peer = ends[Number(command.sdp)]!
            if (role === "answer") describe()
          } else if (command._tag === "candidate") {
            const reach = role === "offer" ? reachOf(end, end.peer!) : null
            for (const one of reach === null ? [] : [end, end.peer!]) {
              one.reach = reach
              // Only one side sees the TURN server.
              deliver(one, { _tag: "route", isRelayed: reach === "turn" && one === end })
              deliver(one, { _tag: "open" })
            }
          } else if (command._tag === "close") {
            carry(end, { _tag: "closed", detail: channelClosed })
            end.isClosed = true
          } else if (command._tag !== "will") carry(end, command)
          else leave(n, command, (bytes) => end.isClosed || carry(end, { _tag: "message", bytes }))
        }
      },
      meeting: (topic, emit) => {
        const connect = () => {
          const from = { n, address: home(n).address }
          const hear = (event: MeetingEvent): void =>
            through(
              home(n).down,
              "bytes" in event ? event.bytes.length : 1,
              () => isAt(from) && members.has(hear) && emit(event)
            )
          const session = frames.open({
            address: String(n),
            send: (message) => hear({ _tag: "frame", url, bytes: encodeBody(message, "msgpack") }),
            disconnect: () => members.delete(hear)
          }, nowMs())
          members.add(hear)
          for (const state of ["connecting", "connected"] as const) {
            hear({ _tag: "relay", status: { url, state, detail: null } })
          }
          if (isMeet || hasWitness) session.welcome(topic, nowMs())
          return { from, hear, session }
        }
        let socket = connect()
        const own = {
          n,
          drop: () => {
            members.delete(socket.hear)
            isDropped = true
            emit({ _tag: "relay", status: { url, state: "failed", detail: "closed" } })
          },
          redial: () => {
            isDropped = false
            if (!home(n).isOffline) socket = connect()
          }
        }
        let isDropped = false
        sockets.add(own)
        const sendFrame = (bytes: Uint8Array): void => {
          const { from, session } = socket
          internet.frames.push(bytes)
          if (isDropped || !isAt(from) || !internet.passes()) return
          through(home(n).up, bytes.length, () => session.receive(() => readToServer(bytes), nowMs()))
        }
        const check = (): void => {
          if (isDropped) return
          if (!home(n).isOffline) return void (socket = isAt(socket.from) ? socket : connect())
          const checked = socket
          const silent = { url, state: "connected", detail: null, isSilent: true } as const
          const warn = () =>
            socket === checked && members.has(checked.hear) && !isAt(checked.from)
            && emit({ _tag: "relay", status: silent })
          silences.push({ atMs: nowMs() + silentMs, act: warn })
          const status = { ...silent, state: "failed", detail: "no answer" } as const
          const act = () => socket === checked && members.delete(checked.hear) && emit({ _tag: "relay", status })
          failures.push({ atMs: nowMs() + failMs, act })
        }
        home(n).checks.add(check)
        return (command) => {
          if (command._tag === "close") {
            members.delete(socket.hear)
            sockets.delete(own)
            home(n).checks.delete(check)
          } else if (command._tag === "frame") sendFrame(command.bytes)
          else if (command._tag === "will") leave(n, command, sendFrame)
          else if (command._tag === "check") check()
          else if (!isDropped && isAt(socket.from)) {
            later(() => members.forEach((hear) => hear({ ...command, _tag: "message" })))
          }
        }
      }
    })
    const leave = (
      n: number,
      { bytes, name }: { name: string; bytes: Uint8Array | null },
      send: (bytes: Uint8Array) => void
    ): void => void (bytes === null ? home(n).wills.delete(name) : home(n).wills.set(name, () => send(bytes)))

    return Object.assign(internet, { driversOf })
  }
)
