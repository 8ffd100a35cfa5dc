/** Reaches a node in time, or explains why that failed. */
import { queueNoticeEveryMs } from "../../protocol/Limits.ts"
import { awaitsRepair } from "../../protocol/Repair.ts"
import { Alarm, type Clock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"
import { ConnectedRoom } from "./ConnectedRoom.ts"
import type { QueuePlace } from "./Connection.ts"
import type { ConnectOptions } from "./ConnectOptions.ts"
import * as Opening from "./Opening.ts"

const whyLate = ({ client: { cluster, connection, link }, isLoading }: ConnectedRoom): string => {
  if (!link.wasIn) return "It may be overloaded, or a proxy may be blocking WebSockets."
  if (isLoading) return "The page is still downloading the game's code."
  if (cluster === null || connection.queue !== null) return "It may be overloaded."
  if (cluster.updating) return `The game is being updated, and waits for ${cluster.updating.join(", ")}.`
  if (cluster.isStorageFailing) return "Its storage is failing."
  return cluster.host === null ? "Its cluster has no host." : "Play is paused, and the server's log says why."
}

/** The timeout is extended for as long as a view's pieces follow each other within this time. */
const pieceWithinMs = 5_000
/** A client that was turned away this recently reports that, although its next attempt is under way. */
const busyWithinMs = 5_000
const repairRetryMs = 2_000

/** Repeats `enter` for as long as the room cannot be migrated or loaded, and reports the first failure. */
const untilRepaired = async <A>(
  room: ConnectedRoom,
  enter: () => Promise<A>,
  onFailure: (failure: ClientError) => void
): Promise<A> => {
  for (let isFirst = true;; isFirst = false) {
    try {
      if (!isFirst) await room.pause(repairRetryMs)
      return await enter()
    } catch (error) {
      if (!(error instanceof ClientError) || !awaitsRepair(error.reason)) throw error
      if (isFirst) onFailure(error)
    }
  }
}

const checkAborted = (signal: AbortSignal | undefined): void => {
  if (signal?.aborted) throw new ClientError("cancelled", "The connection attempt was cancelled.")
}

/**
 * For a room that connects without a probe. If its socket fails, or is about to time out, this asks the node why, and closes the
 * room unless another attempt may help.
 */
const probeOnFailure = (room: ConnectedRoom, { clock, nodes }: Opening.Opening, endMs: number) => {
  const beganAtMs = clock.nowMs()
  let isProbed = false
  let hasAnswered = false
  const probe = async (): Promise<void> => {
    if (isProbed) return
    isProbed = true
    const found = await nodes.find(endMs - clock.nowMs())
    hasAnswered = !(found instanceof ClientError)
    if (found instanceof ClientError && found.reason !== "busy" && !room.client.link.wasIn) room.end(found)
  }
  const cancel = clock.after(0.9 * (endMs - beganAtMs), () => void probe())
  const unwatch = room.updates.add(() => {
    const { connection, link } = room.client
    if (!link.wasIn && link.failures === 0) return
    unwatch()
    cancel()
    if (!link.wasIn) return void probe()
    // A distant node gets longer timeouts, as after a probe.
    nodes.answerMs = clock.nowMs() - beganAtMs
    connection.slackMs = 2 * nodes.answerMs
  })
  return { cancel, hasAnswered: (): boolean => hasAnswered || room.client.link.wasIn }
}

/** Finds a node and runs `begin` within the timeout. If that fails, the room is closed. */
export const reach = async <A>(
  options: ConnectOptions,
  tab: Opening.Tab | null,
  clock: Clock,
  begin: (room: ConnectedRoom, opening: Opening.Opening) => Promise<A>,
  awaited = "view"
): Promise<A> => {
  const { signal, timeoutMs = Opening.usualTimeoutMs() } = options
  const endMs = clock.nowMs() + timeoutMs
  const opening = await Opening.open(options, tab, clock)
  // A probe chooses between nodes, or explains a failure. Before the only socket, it would double the work of an arrival.
  const sole = tab === null && options.transport === undefined ? await opening.nodes.sole() : null
  const answer = sole ?? await opening.nodes.find(timeoutMs)
  const found = opening.nodes.full ?? answer
  checkAborted(signal)
  if (found instanceof ClientError) throw found

  const room = new ConnectedRoom(options, opening)
  signal?.addEventListener("abort", room.close)
  const probing = sole && probeOnFailure(room, opening, endMs)
  const late = (): string =>
    probing?.hasAnswered() !== false
      ? `${found.address} answers, but sent no ${awaited} within ${timeoutMs} ms. ${whyLate(room)}`
      : `No node answers at ${found.address}.`
  let arrivingAtMs = -Infinity
  /** When a node was last full. Each new attempt clears the room's error for a moment. */
  let busy: { readonly error: ClientError; readonly atMs: number } | null = null
  let isTimed = tab === null
  const alarm = new Alarm(clock, () => {
    const { client: { cluster }, error } = room
    if (clock.nowMs() < arrivingAtMs + pieceWithinMs) alarm.set(arrivingAtMs + pieceWithinMs)
    else if (busy !== null && clock.nowMs() < busy.atMs + busyWithinMs) room.end(busy.error)
    else room.end(error?.reason === "version" && !cluster?.updating ? error : new ClientError("unreachable", late()))
  })
  if (isTimed) alarm.set(endMs)
  let isQueued = false
  const reportQueue = (queue: QueuePlace | null): void => {
    if (queue === null && !isQueued) return
    isQueued = queue !== null
    options.onQueue?.(queue)
  }
  const unqueue = room.queued.add((queue) => {
    busy = null
    if (isTimed) alarm.set(clock.nowMs() + Math.max(timeoutMs, queue === null ? 0 : 4 * queueNoticeEveryMs))
    reportQueue(queue)
  })
  // A connection that breaks loses its place without a message.
  const unwatchQueue = room.updates.add(() => {
    if (room.client.connection.queue === null) reportQueue(null)
  })
  // A tab's own node is always there, and reports by itself why it has no host.
  const cancel = tab === null
    ? () => alarm.set(Infinity)
    : tab.node.onStatus(({ failure }) => failure !== null && room.end(new ClientError("unreachable", failure)))
  const onUpdating = tab === null ? options.onUpdating : undefined
  const wait = (...failure: [ClientError?]): void => {
    isTimed = false
    unwatch()
    cancel()
    onUpdating!(...failure)
  }
  let receivedBytes = 0
  const unwatch = room.updates.add(() => {
    const now = room.client.connection.pieces.download(clock.nowMs())?.receivedBytes ?? 0
    // A download that keeps starting again gets no further.
    if (now > receivedBytes) arrivingAtMs = clock.nowMs()
    receivedBytes = Math.max(receivedBytes, now)
    if (room.error?.reason === "busy") busy = { error: room.error, atMs: clock.nowMs() }
    if (onUpdating && room.client.cluster?.updating) wait()
  })
  const enter = (): Promise<A> => begin(room, opening)
  try {
    room.start(found, sole === null ? undefined : timeoutMs)
    const result = await (onUpdating ? untilRepaired(room, enter, wait) : enter())
    tab?.node.viewed()
    return result
  } catch (error) {
    room.close()
    if (error instanceof ClientError && error.reason === "cancelled") {
      checkAborted(signal)
      throw room.error ?? error
    }
    throw error
  } finally {
    probing?.cancel()
    unqueue()
    unwatchQueue()
    unwatch()
    cancel()
  }
}
