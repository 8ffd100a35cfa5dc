/** Connects an app to a room. */
import type { Download } from "../../core/client/session/PieceReader.ts"
import { toolsOf } from "../../games/ClientTools.ts"
import type { AnyGame } from "../../games/Game.ts"
import { gameProblem } from "../../games/Given.ts"
import { queueNoticeEveryMs } from "../../protocol/Limits.ts"
import { awaitsRepair } from "../../protocol/Repair.ts"
import { Alarm, type Clock, systemClock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"
import { ConnectedRoom } from "./ConnectedRoom.ts"
import type { QueuePlace } from "./Connection.ts"
import type { GameRoom } from "./Context.ts"
import * as Opening from "./Opening.ts"
import type { Motion } from "./Play.ts"
import type { ReplayRoom } from "./Replay.ts"
import type { JoinOptions, PrivateViewOf, Room, ViewOf } from "./Room.ts"
import { notSaved } from "./saved/MatchIndex.ts"
import type { Token } from "./SignIn.ts"
import { withFaultNotice } from "./tab/SiteFolder.ts"
import type { StorageLike } from "./TabStore.ts"
import { guarded } from "./Tracking.ts"
import type { Transport } from "./Transport.ts"
import type { WebOptions } from "./WebTransport.ts"

/** The options of `connect`. Only `game` is required. */
export interface ConnectOptions<G extends AnyGame = AnyGame>
  extends JoinOptions<G>, WebOptions, Motion<NonNullable<ViewOf<G>>, NonNullable<PrivateViewOf<G>>>
{
  /** The game's definition, the same one that the nodes run. */
  readonly game: G
  /**
   * With false, the client spectates until `room.join()` is called. A reload still resumes its seat.
   * @default true
   */
  readonly autoJoin?: boolean | undefined
  /**
   * With true, the client takes no seat. With `if-full`, it spectates while the room is full or a match is under way,
   * and takes a seat as soon as one is free. Between tabs, such clients also take turns after each match.
   * @default false
   */
  readonly spectate?: boolean | "if-full" | undefined
  /**
   * With false, `room.rooms` has only this client's room, which saves traffic on a busy server. With `lobby`, that is so only
   * while the player has a seat in a drop-in game or in a match that is under way.
   * @default true
   */
  readonly roomList?: boolean | "lobby" | undefined
  /** Plays the finished match with this id, from `room.result.replay` or `listReplays`, instead of entering a room. */
  readonly replay?: string | undefined
  /** With `replay`, the seat to watch from, or null for the shared view. @default the player's own seat */
  readonly seat?: number | null | undefined
  /** Continues the match with this `id` from `listSavedMatches`. It overrides the other ways to choose a room. */
  readonly resume?: string | undefined
  /**
   * Where the seat's token is kept across reloads. Clients that share a storage share a seat. With a storage of your own,
   * the browser does not remember a seat on a server for other tabs.
   * @default sessionStorage, or memory outside a browser
   */
  readonly storage?: StorageLike | undefined
  /** Keeps the seat apart from those of clients with another key, and for the whole browser instead of one tab. @internal */
  readonly seatKey?: string | undefined
  /**
   * How long to wait for a node to answer and send the room's first view, in milliseconds. A view that is still arriving gets
   * more time, the wait in a server's queue does not count, and a tab's own node has no limit. A full server is tried again
   * until the time is up.
   * @default 15000, or 120000 in a page that `reloadForUpdate` has just reloaded
   */
  readonly timeoutMs?: number | undefined
  /**
   * What the server file's `onAuth` receives. A function is called for each connection and each room, and again before
   * the token expires. Between tabs, and without `onAuth`, it is not used.
   */
  readonly token?: Token | undefined
  /**
   * If this tab has a seat as a guest, that seat passes to the account of `token`, and the rules' `onSignIn` is called.
   * @default true with `resume`, and otherwise false
   */
  readonly keepSeat?: boolean | undefined
  /**
   * For a `code` between tabs: called with three emoji and their names in the browser's language. Show them, because the
   * other player admits this one only if both see the same. A server never calls it.
   */
  readonly onCheck?: ((check: string, words?: string) => void) | undefined
  /**
   * Called if the servers are in the middle of an update, so that the app can tell the player. With it, `connect` waits for
   * as long as the update takes, whatever `timeoutMs` says. If the room cannot be migrated, it is called with that error, and
   * `connect` waits for corrected rules.
   */
  readonly onUpdating?: ((failure?: ClientError) => void) | undefined
  /** Called repeatedly while a room's first view is taking long to arrive, so that the app can show a progress bar. */
  readonly onProgress?: ((download: Download) => void) | undefined
  /**
   * Called every few seconds while the player waits in the queue of a server that many are joining at once, and with null when
   * that wait has ended.
   */
  readonly onQueue?: ((queue: QueuePlace | null) => void) | undefined
  /** Cancels the connection attempt, or closes the room. */
  readonly signal?: AbortSignal | undefined
  /** Replaces WebSockets, along with `url` and `key`. */
  readonly transport?: Transport | undefined
}

/** In JavaScript, nothing else would report a misspelt option. */
const optionNames: Readonly<Record<keyof ConnectOptions, true>> = {
  aheadMsMax: true,
  autoJoin: true,
  budgetMs: true,
  code: true,
  color: true,
  create: true,
  game: true,
  keepSeat: true,
  key: true,
  name: true,
  onCheck: true,
  onProgress: true,
  onQueue: true,
  onUpdating: true,
  options: true,
  party: true,
  playerOptions: true,
  predicts: true,
  quickMatch: true,
  replay: true,
  resume: true,
  room: true,
  roomList: true,
  seat: true,
  seatKey: true,
  signal: true,
  snapBeyond: true,
  spectate: true,
  storage: true,
  timeoutMs: true,
  token: true,
  track: true,
  trackPrivate: true,
  transport: true,
  unlisted: true,
  url: true,
  WebSocket: true
}

/** This only warns, because an app may pass an object that also holds settings of its own. */
const warnOfUnknown = (options: ConnectOptions): void => {
  for (const name of Object.keys(options)) {
    if (!Object.hasOwn(optionNames, name)) {
      console.warn(`hostless: connect() has no option "${name}", so it is ignored.`)
    }
  }
}

/**
 * Connects to a room and takes a seat. Resolves once the first view has arrived, or rejects with a `ClientError`. From
 * then on the room reconnects by itself, to another node if necessary. In a page that `hostless build` has written, it
 * first offers to start a game or joins the one in the link, with a node in this tab.
 * @example
 * ```ts
 * import { connect } from "hostless/client"
 * import { Gather } from "hostless/games"
 *
 * const room = await connect({ game: Gather, name: "Ada" })
 * room.onView((view) => console.log(view))
 * ```
 */
export function connect<G extends AnyGame>(
  options: ConnectOptions<G> & { readonly replay: string }
): Promise<ReplayRoom<G>>
export function connect<G extends AnyGame>(options: ConnectOptions<G>): Promise<GameRoom<G>>
export async function connect<G extends AnyGame>(options: ConnectOptions<G>): Promise<GameRoom<G>> {
  const gameMistake = gameProblem("connect()", options.game)
  if (gameMistake !== null) throw new ClientError("invalid", gameMistake)
  warnOfUnknown(options)
  if (options.replay !== undefined) return await connectIn(options, null, systemClock) as never
  // @ts-expect-error Only Vite defines `env`. A bundler must see it here, without a cast, to drop the check.
  if (!import.meta.env?.PROD && "hostlessFrame" in globalThis) return await connectInFrame(options) as never
  await toolsOf(options.game).rules?.prepare(options.game)
  let arrived!: () => void
  const tab = await Opening.tabOfSite(options, new Promise((resolve) => arrived = resolve))
  return withFaultNotice(await connectIn(options, tab, systemClock).finally(arrived)) as never
}

/** The global `hostlessFrame`, which exists only in the inspector's frames. */
export type FrameHook = (options: ConnectOptions, connect: (options: ConnectOptions) => Promise<Room>) => Promise<Room>

export const connectInFrame = async <G extends AnyGame>(options: ConnectOptions<G>): Promise<Room<G>> => {
  await toolsOf(options.game).rules?.prepare(options.game)
  const hook: FrameHook = Reflect.get(globalThis, "hostlessFrame")
  return await hook(options as ConnectOptions, (own) => connectIn(own, null, systemClock)) as Room<G>
}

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

/** Connects with this clock, and through the tab's own node if there is one. */
export const connectIn = async <G extends AnyGame>(
  given: ConnectOptions<G>,
  tab: Opening.Tab | null,
  clock: Clock
): Promise<Room<G>> => {
  const options: ConnectOptions<G> = typeof given.track === "function"
    ? { ...given, track: guarded(given.track) }
    : given
  if (options.replay !== undefined) {
    return await (await import("./replay/PlayedRoom.ts")).openReplay(options as ConnectOptions, clock) as Room as Room<
      G
    >
  }
  if (![undefined, true, false, "lobby"].includes(options.roomList)) {
    throw new ClientError("invalid", "roomList must be true, false or \"lobby\".")
  }
  if (options.predicts === "everything" && options.game.rewind !== undefined) {
    throw new ClientError(
      "invalid",
      "With predicts: \"everything\", the page draws no past for the game's rewind to restore."
    )
  }
  const { autoJoin = true, resume, spectate } = options
  if (tab !== null && (options.quickMatch || options.party || options.game.Effect !== undefined)) {
    throw new ClientError("invalid", "Quick match, parties and effects need a server, but this game runs between tabs.")
  }
  // A second claim would find the seat locked by the first.
  let claiming: Promise<void> | null | undefined
  return reach(options as ConnectOptions, tab, clock, async (room, opening) => {
    const loading = room.load()
    if (loading) await loading
    // The start screen asks for a name if the app has not.
    const typed = opening.seats.last.token === null ? tab?.node.visitor.name ?? undefined : undefined
    // A game between tabs is unlisted as a whole, and its code has been used by now.
    const asked = tab === null ? options : { ...options, code: undefined, unlisted: false }
    const invited = asked.code !== undefined || asked.unlisted || asked.party || asked.quickMatch
      ? null
      : opening.invitedRoom
    const choice = { ...asked, name: options.name ?? typed, room: options.room ?? invited ?? undefined }
    const role = spectate === true ? "watch" : autoJoin ? "play" : "resume"
    if (resume === undefined) {
      claiming ??= room.keeper?.claim(choice, role)
      if (claiming) await claiming
      await room.finder.enter(choice, role, true)
    } else if (tab !== null) await room.finder.enter({ ...choice, room: undefined }, role, true)
    else if (room.keeper === null) throw notSaved()
    else {
      const others = { ...options, code: undefined, party: false, quickMatch: false, unlisted: false }
      await room.keeper.resume(resume, (saved) => room.finder.enter({ ...others, ...saved }, "play", true))
    }
    opening.useLink()
    room.notices.handedOver()
    return room as Room as Room<G>
  })
}
