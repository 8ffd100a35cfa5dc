/**
 * What strangers' connections bring is handled by turns. A process has one event loop: a thousand messages that are handled in a row hold
 * up a tick that is due. So connections have a moment, and then whatever else is due has its go. Who sends no more than a player does is
 * heard first; the rest is read in portions, as long as that takes a quarter of the time at most. What nobody reads costs nothing, and
 * its sender's own system makes it wait.
 */
import type { Socket } from "node:net"
import { performance } from "node:perf_hooks"
import { TokenBucket } from "../../core/admission/TokenBucket.ts"

/**
 * Connections are handled for so long in a row, in milliseconds: half as long as everything else took since they were last, so that a
 * process with much to do still hears all of its players, and within these bounds.
 */
const [turnMsLeast, turnMsMost] = [0.5, 8]
/** What takes longer counts as this, so that a turn has two pieces at least. */
const pieceMsMost = turnMsLeast / 2
/** Of what waits so much is handled at once: some thirty small messages. */
const portionBytes = 512
/** What a connection may send a second, and at once, before it has to wait for the others. A player sends a third of it. */
const bytesPerSecond = 24 * 1_024
const bytesAtOnce = 48 * 1_024
/** Who sends more is not heard for so many times as long as it took to handle the last of it. */
const restFactor = 3

interface Reader {
  /** Hands on the next portion of what waits. */
  readonly goOn: () => void
}

/** In the order in which they are heard: those who send as players do, and the others. */
const first = new Set<Reader>()
const last = new Set<Reader>()
let turnMs = turnMsLeast
let spentMs = 0
/** The same as it was, and not as it counts. */
let tookMs = 0
/** How long this process has been at work, in milliseconds. */
let workedMs = 0
let isScheduled = false
let lastFromMs = 0
let timer: NodeJS.Timeout | null = null

/** Whether connections have had their time until the others have had a go. */
export const isOver = (): boolean => spentMs >= turnMs

/** Does this in the time that connections have, and tells how long it took. `most`: what it counts as, at most, in milliseconds. */
export const spend = (work: () => void, most = pieceMsMost): number => {
  const began = performance.now()
  work()
  const pieceMs = performance.now() - began
  tookMs += pieceMs
  // The system may have given the processor to others meanwhile: then this process would get nowhere.
  spentMs += Math.min(pieceMs, most)
  schedule()
  return pieceMs
}

const schedule = (): void => {
  if (isScheduled) return
  isScheduled = true
  setImmediate(next)
}

const goOn = (readers: Set<Reader>): number => {
  const reader = readers.values().next().value!
  readers.delete(reader)
  return spend(reader.goOn)
}

/** Timers have had their go since the turn before. */
const next = (): void => {
  isScheduled = false
  spentMs = 0
  const { active } = performance.eventLoopUtilization()
  turnMs = Math.min(turnMsMost, Math.max(turnMsLeast, (active - workedMs - tookMs) / 2))
  workedMs = active
  tookMs = 0
  while (first.size > 0 && !isOver()) goOn(first)
  if (last.size > 0 && !isOver() && performance.now() >= lastFromMs) {
    lastFromMs = performance.now() + restFactor * goOn(last)
  }
  if (first.size > 0) schedule()
  if (last.size > 0) {
    timer ??= setTimeout(() => {
      timer = null
      schedule()
    }, Math.max(1, lastFromMs - performance.now()))
  }
}

/** From now on what comes by this socket is handled by turns. Its reader may be an HTTP server. */
export const keep = (socket: Socket): void => {
  const push = socket.push.bind(socket)
  const read = socket._read.bind(socket)
  const allowance = new TokenBucket(bytesPerSecond, bytesAtOnce, performance.now())
  /** What has come and is not handed on. While there is any, nothing more is read. */
  let rest: Buffer | null = null

  const reader: Reader = {
    goOn: () => {
      if (rest === null || socket.destroyed) return
      const portion = rest.subarray(0, portionBytes)
      rest = rest.length > portionBytes ? rest.subarray(portionBytes) : null
      // All answers to it leave at once.
      socket.cork()
      push(portion)
      socket.uncork()
    }
  }
  const wait = (bytes: number): void => {
    const readers = allowance.take(Math.min(bytes, portionBytes), performance.now()) ? first : last
    readers.add(reader)
    schedule()
  }
  // What the system has read comes by `push`; the stream asks for more by `_read`.
  socket.push = (chunk: Buffer | null): boolean => {
    if (chunk === null) return push(null)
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
  // An HTTP server has its bytes past the stream until somebody else listens.
  const nobody = () => {}
  socket.on("data", nobody).off("data", nobody)
}
