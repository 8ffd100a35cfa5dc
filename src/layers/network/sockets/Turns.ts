/**
 * Time slicing for input from untrusted connections.
 *
 * A process has one event loop, so handling a thousand messages in a row would delay a tick. Connections therefore get
 * a short time slice (a turn), after which other work runs. Connections that send at a player's normal rate go first.
 * The rest are read in small chunks and get at most a quarter of the time. Unread data costs nothing, and TCP
 * backpressure slows its sender.
 *
 * Players and visitors have separate turns. An overloaded process thus admits newcomers slowly, and still answers the pings
 * of its players, who would otherwise all reconnect and add to the load.
 */
import type { IncomingMessage } from "node:http"
import type { Socket } from "node:net"
import { performance } from "node:perf_hooks"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"

/**
 * Bounds on the length of a turn, in milliseconds. A turn is half as long as all other work since the previous one, so
 * that a busy process still reads all of its players.
 */
const turnMsLeast = 0.5
const turnMsMost = 8
/** The upper bound for players whom the previous turn has left unread. */
const catchUpMsMost = 100
/** The most that one piece of work is charged, so that at least two fit in a turn. */
const pieceMsMost = turnMsLeast / 2
/** The chunk size for queued input other than a request's body: about thirty small messages. */
const portionBytes = 512
/** The rate and burst size above which a connection gets low priority. A player sends about a third of this rate. */
const bytesPerSecond = 24 * 1_024
const bytesAtOnce = 48 * 1_024
/** After a low-priority chunk, low-priority reading pauses for this multiple of the time that the chunk took. */
const restFactor = 3

interface Reader {
  /** Delivers the next chunk of queued input. */
  readonly resume: () => void
}

/** The connections within the rate limit that share a turn. */
class Lane {
  readonly readers = new Set<Reader>()
  turnMs = turnMsLeast
  spentMs = 0

  get isOver(): boolean {
    return this.spentMs >= this.turnMs
  }

  /** Starts a turn of about this length. */
  read(wantedMs: number, mostMs: number): void {
    this.turnMs = Math.min(mostMs, Math.max(turnMsLeast, wantedMs))
    while (this.readers.size > 0 && !this.isOver) resumeNext(this.readers, this)
    this.turnMs = Math.min(this.turnMs, turnMsMost)
  }
}

const players = new Lane()
const visitors = new Lane()
/** The connections above the rate limit. */
const last = new Set<Reader>()
let arePlayersBehind = false
/** The time actually used in this turn. `spentMs` is the capped amount that was charged. */
let tookMs = 0
/** The event loop's total active time at the start of this turn, in milliseconds. */
let workedMs = 0
/** When the last piece of work ended. */
let endedMs = 0
let isScheduled = false
let lastFromMs = 0
let timer: NodeJS.Timeout | null = null

/** Whether the visitors' current turn is used up. */
export const isOver = (): boolean => visitors.isOver

/** Runs `work`, charges it to the current turn and returns its duration. `most` caps the charge, in milliseconds. */
export const spend = (work: () => void, most = pieceMsMost, lane = visitors): number => {
  const began = performance.now()
  // After such a gap, other work has had its turn.
  if (began - endedMs > turnMsLeast && !isScheduled) players.spentMs = visitors.spentMs = 0
  work()
  endedMs = performance.now()
  const pieceMs = endedMs - began
  tookMs += pieceMs
  // Cap the charge: the OS may have preempted the process, and charging for that would starve the connections.
  lane.spentMs += Math.min(pieceMs, most)
  // Starting a turn takes an iteration of the event loop, which costs more than reading a player's message.
  if (lane.isOver) schedule()
  return pieceMs
}

const schedule = (): void => {
  if (isScheduled) return
  isScheduled = true
  setImmediate(next)
}

const resumeNext = (readers: Set<Reader>, lane: Lane): number => {
  const reader = readers.values().next().value!
  readers.delete(reader)
  return spend(reader.resume, pieceMsMost, lane)
}

/** Starts the next turn. Timers have run since the previous one. */
const next = (): void => {
  isScheduled = false
  players.spentMs = visitors.spentMs = 0
  const { active } = performance.eventLoopUtilization()
  const wantedMs = (active - workedMs - tookMs) / 2
  workedMs = active
  tookMs = 0
  players.read(wantedMs, arePlayersBehind ? catchUpMsMost : turnMsMost)
  visitors.read(wantedMs, turnMsMost)
  if (last.size > 0 && !players.isOver && !visitors.isOver && performance.now() >= lastFromMs) {
    lastFromMs = performance.now() + restFactor * resumeNext(last, visitors)
  }
  arePlayersBehind = players.readers.size > 0
  if (arePlayersBehind || visitors.readers.size > 0) schedule()
  if (last.size > 0) {
    timer ??= setTimeout(() => {
      timer = null
      schedule()
    }, Math.max(1, lastFromMs - performance.now()))
  }
}

/** This many visitors in a row, or waiting to be read, show that more are coming. */
const backlogLeast = 8
/** The connections that have been accepted in consecutive iterations of the event loop, and their number at its last one. */
let streak = 0
let streakBefore = 0

const followStreak = (): void => {
  if (streak === streakBefore) streak = 0
  else setImmediate(followStreak)
  streakBefore = streak
}

/** Call it for each new connection. */
export const accepted = (): void => {
  if (streak++ === 0) setImmediate(followStreak)
}

/**
 * Whether connections arrive faster than they are accepted and read. The event loop accepts only one in each iteration, so
 * any other work slows that down.
 */
export const hasBacklog = (): boolean => streak >= backlogLeast || visitors.readers.size >= backlogLeast

const exempted = new WeakSet<Socket>()

/** Reads a socket at full speed until the returned function is called. Only for a sender that has proved its right to it. */
export const exempt = (socket: Socket): () => void => {
  exempted.add(socket)
  return () => void exempted.delete(socket)
}

/** A body of unknown length may be framed in tiny pieces, and parsing this much of those takes about a turn. */
const framedPortionBytes = 4_096

const bodies = new WeakMap<Socket, { readonly request: IncomingMessage; bytesLeft: number }>()

/**
 * Reads the request's body in larger chunks, which still wait for their turns. If it declares its length, a large chunk costs
 * no more than a small one. The last one then ends with the body, give or take the part that came with the headers.
 */
export const expectBody = (request: IncomingMessage): void =>
  void bodies.set(request.socket, { request, bytesLeft: Number(request.headers["content-length"] ?? 0) })

const portionBytesOf = (socket: Socket): number => {
  const body = bodies.get(socket)
  return body === undefined || body.request.complete ? portionBytes : Math.max(framedPortionBytes, body.bytesLeft)
}

const takePortion = (socket: Socket, input: Buffer): Buffer => {
  const portion = exempted.has(socket) ? input : input.subarray(0, portionBytesOf(socket))
  const body = bodies.get(socket)
  if (body?.request.complete === true) bodies.delete(socket)
  else if (body !== undefined) body.bytesLeft -= portion.length
  return portion
}

const unread = new WeakSet<object>()

/** Whether input from this socket waits for its turn. */
export const hasUnread = (socket: object): boolean => unread.has(socket)

const promoted = new WeakSet<object>()

/** The connection has been admitted as a player's. */
export const promote = (socket: object): void => void promoted.add(socket)

/** Puts a socket's input under time slicing. This also works for the sockets of an HTTP server. */
export const keep = (socket: Socket): void => {
  const push = socket.push.bind(socket)
  const read = socket._read.bind(socket)
  const allowance = new TokenBucket(bytesPerSecond, bytesAtOnce, performance.now())
  /** Input that has been received but not delivered. Reading is paused while there is any. */
  let rest: Buffer | null = null

  const laneNow = (): Lane => promoted.has(socket) ? players : visitors
  const reader: Reader = {
    resume: () => {
      if (rest === null || socket.destroyed) return
      const portion = takePortion(socket, rest)
      rest = rest.length > portion.length ? rest.subarray(portion.length) : null
      if (rest === null) unread.delete(socket)
      // Send all replies to this chunk in one write.
      socket.cork()
      push(portion)
      socket.uncork()
    }
  }
  const wait = (bytes: number): void => {
    const isFirst = exempted.has(socket) || allowance.take(Math.min(bytes, portionBytesOf(socket)), performance.now())
    const readers = isFirst ? laneNow().readers : last
    readers.add(reader)
    schedule()
  }
  // Node delivers incoming data through `push`, and the stream requests more through `_read`.
  socket.push = (chunk: Buffer | null): boolean => {
    if (chunk === null) {
      const remainder = rest
      rest = null
      unread.delete(socket)
      if (remainder !== null) push(remainder)
      return push(null)
    }
    // A TLS socket delivers all that it has decrypted, even after it is asked to pause.
    if (rest !== null) {
      rest = Buffer.concat([rest, chunk])
      return false
    }
    const lane = laneNow()
    if (chunk.length <= portionBytes && !lane.isOver && allowance.take(chunk.length, performance.now())) {
      let takesMore = true
      spend(() => takesMore = push(takePortion(socket, chunk)), pieceMsMost, lane)
      return takesMore
    }
    rest = chunk
    unread.add(socket)
    wait(chunk.length)
    return false
  }
  socket._read = (size) => {
    if (rest === null) read(size)
    else wait(rest.length)
  }
  // An HTTP server reads directly from the handle, bypassing the stream, until a `data` listener is added.
  const nobody = () => {}
  socket.on("data", nobody).off("data", nobody)
}
