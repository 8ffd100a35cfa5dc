/**
 * Time slicing for input from untrusted connections.
 *
 * A process has one event loop, so handling a thousand messages in a row would delay a tick. Connections therefore get
 * a short time slice (a turn), after which other work runs. Connections that send at a player's normal rate go first.
 * The rest are read in small chunks and get at most a quarter of the time. Unread data costs nothing, and TCP
 * backpressure slows its sender.
 */
import type { Socket } from "node:net"
import { performance } from "node:perf_hooks"
import { TokenBucket } from "../../core/admission/TokenBucket.ts"

/**
 * Bounds on the length of a turn, in milliseconds. A turn is half as long as all other work since the previous one, so
 * that a busy process still reads all of its players.
 */
const [turnMsLeast, turnMsMost] = [0.5, 8]
/** The most that one piece of work is charged, so that at least two fit in a turn. */
const pieceMsMost = turnMsLeast / 2
/** The chunk size for queued input: about thirty small messages. */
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

/** The two queues: `first` for connections within the rate limit, and `last` for the others. */
const first = new Set<Reader>()
const last = new Set<Reader>()
let turnMs = turnMsLeast
let spentMs = 0
/** The time actually used in this turn. `spentMs` is the capped amount that was charged. */
let tookMs = 0
/** The event loop's total active time at the start of this turn, in milliseconds. */
let workedMs = 0
/** When the last piece of work ended. */
let endedMs = 0
let isScheduled = false
let lastFromMs = 0
let timer: NodeJS.Timeout | null = null

/** Whether the current turn is used up. */
export const isOver = (): boolean => spentMs >= turnMs

/** Runs `work`, charges it to the current turn and returns its duration. `most` caps the charge, in milliseconds. */
export const spend = (work: () => void, most = pieceMsMost): number => {
  const began = performance.now()
  // After such a gap, other work has had its turn.
  if (began - endedMs > turnMsLeast && !isScheduled) spentMs = 0
  work()
  endedMs = performance.now()
  const pieceMs = endedMs - began
  tookMs += pieceMs
  // Cap the charge: the OS may have preempted the process, and charging for that would starve the connections.
  spentMs += Math.min(pieceMs, most)
  // Starting a turn takes an iteration of the event loop, which costs more than reading a player's message.
  if (isOver()) schedule()
  return pieceMs
}

const schedule = (): void => {
  if (isScheduled) return
  isScheduled = true
  setImmediate(next)
}

const resumeNext = (readers: Set<Reader>): number => {
  const reader = readers.values().next().value!
  readers.delete(reader)
  return spend(reader.resume)
}

/** Starts the next turn. Timers have run since the previous one. */
const next = (): void => {
  isScheduled = false
  spentMs = 0
  const { active } = performance.eventLoopUtilization()
  turnMs = Math.min(turnMsMost, Math.max(turnMsLeast, (active - workedMs - tookMs) / 2))
  workedMs = active
  tookMs = 0
  while (first.size > 0 && !isOver()) resumeNext(first)
  if (last.size > 0 && !isOver() && performance.now() >= lastFromMs) {
    lastFromMs = performance.now() + restFactor * resumeNext(last)
  }
  if (first.size > 0) schedule()
  if (last.size > 0) {
    timer ??= setTimeout(() => {
      timer = null
      schedule()
    }, Math.max(1, lastFromMs - performance.now()))
  }
}

const exempted = new WeakSet<Socket>()

/** Reads a socket at full speed until the returned function is called. Only for a sender that has proved its right to it. */
export const exempt = (socket: Socket): () => void => {
  exempted.add(socket)
  return () => void exempted.delete(socket)
}

/** Puts a socket's input under time slicing. This also works for the sockets of an HTTP server. */
export const keep = (socket: Socket): void => {
  const push = socket.push.bind(socket)
  const read = socket._read.bind(socket)
  const allowance = new TokenBucket(bytesPerSecond, bytesAtOnce, performance.now())
  /** Input that has been received but not delivered. Reading is paused while there is any. */
  let rest: Buffer | null = null

  const reader: Reader = {
    resume: () => {
      if (rest === null || socket.destroyed) return
      const portion = exempted.has(socket) ? rest : rest.subarray(0, portionBytes)
      rest = rest.length > portion.length ? rest.subarray(portion.length) : null
      // Send all replies to this chunk in one write.
      socket.cork()
      push(portion)
      socket.uncork()
    }
  }
  const wait = (bytes: number): void => {
    const isFirst = exempted.has(socket) || allowance.take(Math.min(bytes, portionBytes), performance.now())
    const readers = isFirst ? first : last
    readers.add(reader)
    schedule()
  }
  // Node delivers incoming data through `push`, and the stream requests more through `_read`.
  socket.push = (chunk: Buffer | null): boolean => {
    if (chunk === null) {
      const unread = rest
      rest = null
      if (unread !== null) push(unread)
      return push(null)
    }
    // A TLS socket delivers all that it has decrypted, even after it is asked to pause.
    if (rest !== null) {
      rest = Buffer.concat([rest, chunk])
      return false
    }
    if (chunk.length <= portionBytes && !isOver() && allowance.take(chunk.length, performance.now())) {
      let takesMore = true
      spend(() => takesMore = push(chunk))
      return takesMore
    }
    rest = chunk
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
