/**
 * Wraps a node's `GameClient` so that replays appear as rooms, and provides `Replays` to open and control them. All other
 * rooms pass through to the wrapped client.
 */
import { Context, Effect, Layer, Stream } from "effect"
import { Playback } from "../../core/diagnosis/replay/Playback.ts"
import type { Sequel } from "../../core/diagnosis/replay/Sequel.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { isShowing, showingPrefix } from "../../protocol/RoomName.ts"
import type { OwnView } from "../../protocol/View.ts"
import { ActionError, SeatError, type ShownView } from "../../services/clients/GameClient.ts"
import { Replays, type ReplaysService } from "../../services/clients/Replays.ts"
import { type Served, ServedClient, type ServedSeat } from "../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { repeatedly, supervised } from "../../services/node/Supervisor.ts"

const showingsMax = 4
/** The interval between replay frames, and the most that one frame may advance, in milliseconds. */
const frameMs = 15
const passedMsMax = 100

interface Stage {
  readonly playback: Playback
  readonly listeners: Set<(shown: ShownView) => void>
}

/**
 * Sends the replay's view to its listeners. An exception from the game pauses the replay rather than crashing the node.
 */
const notifyListeners = ({ listeners, playback }: Stage, isNews: () => boolean = () => true): void => {
  try {
    const shown = isNews() ? playback.shown : null
    if (shown !== null) { for (const listener of listeners) listener(shown) }
  } catch {
    playback.steer({ by: 0, isPlaying: false })
  }
}

const noActions = (): ActionError =>
  new ActionError({ reason: "refused", detail: "This room does not accept actions." })

const seatIn = (playback: Playback, sequel: Sequel): ServedSeat => ({
  seat: sequel.seat,
  seats: Stream.concat(Stream.make(sequel.seat), Stream.never),
  within: () => playback.sequel === sequel ? sequel.seat : null,
  input: (inputs) => Effect.sync(() => sequel.offer(inputs)),
  act: (act, ballot) => Effect.sync(() => sequel.append({ _tag: "acted", seat: sequel.seat, act, ballot })),
  present: () => Effect.void,
  leave: Effect.void,
  cancel: () => Effect.void,
  followSeats: (listener) => Effect.zipRight(Effect.sync(() => listener(sequel.seat)), Effect.never),
  inputNow: () => false,
  action: () => Effect.fail(noActions()),
  relay: () => Effect.void,
  own: () => null,
  privateView: () => null,
  name: () => undefined,
  grant: () => undefined,
  handOver: () => {},
  moveOn: () => {}
})

export const layer = Layer.scopedContext(Effect.gen(function*() {
  const live = yield* ServedClient
  const game = yield* CurrentGame
  const nowMs = yield* Monotonic.reader
  const stages = new Map<RoomId, Stage>()
  const isWatched = Effect.unsafeMakeLatch(false)
  let opened = 0
  let framedAtMs = 0
  let featured: RoomId | null = null

  const frame = Effect.sync(() => {
    const passedMs = Math.min(nowMs() - framedAtMs, passedMsMax)
    framedAtMs = nowMs()
    const watched = [...stages.values()].filter(({ listeners }) => listeners.size > 0)
    if (watched.length === 0) isWatched.unsafeClose()
    for (const stage of watched) {
      notifyListeners(stage, () => {
        const { state } = stage.playback
        stage.playback.pass(passedMs)
        return stage.playback.state !== state
      })
    }
  })
  yield* supervised("replay playback", repeatedly(isWatched.whenOpen(Effect.delay(frame, frameMs))))

  const follow: Served["follow"] = (room, listener, onFault) =>
    !isShowing(room) ? live.follow(room, listener, onFault) : Effect.suspend(() => {
      const stage = stages.get(room)
      if (stage === undefined) return Effect.void
      stage.listeners.add(listener)
      isWatched.unsafeOpen()
      notifyListeners({ ...stage, listeners: new Set([listener]) })
      return Effect.addFinalizer(() => Effect.sync(() => stage.listeners.delete(listener)))
    }).pipe(Effect.uninterruptible)

  /** In a game with secrets, a player's acknowledgements travel in their own part of the view. */
  const withBranches = (ownIn: (shown: ShownView) => OwnView | null): typeof ownIn => {
    let last: OwnView | null = null
    return (shown) => {
      const { acks, room } = shown.view
      if (!isShowing(room)) return ownIn(shown)
      const seat = stages.get(room)?.playback.sequel?.seat
      const ack = seat === undefined ? undefined : acks[seat]
      if (seat === undefined || ack === undefined) return null
      if (last?.seat !== seat || last.ack !== ack) last = { seat, ack, privateView: null }
      return last
    }
  }

  const { viewer } = live
  const client: Served = {
    ...live,
    follow,
    viewer: viewer && ((token, renewal) => withBranches(viewer(token, renewal))),
    watch: (room) =>
      isShowing(room)
        ? Stream.asyncPush((emit) => follow(room, (shown) => emit.single(shown)), {
          bufferSize: 1,
          strategy: "sliding"
        })
        : live.watch(room),
    open: (room, options) => isShowing(room) ? Effect.void : live.open(room, options),
    spectatorAction: (room, name, action) =>
      isShowing(room) ? Effect.fail(noActions()) : live.spectatorAction(room, name, action),
    take: (room, player) =>
      !isShowing(room) ? live.take(room, player) : Effect.suspend(() => {
        const playback = stages.get(room)?.playback
        return playback?.sequel == null || player.profile.bot === true
          ? new SeatError({ reason: playback === undefined ? "no-room" : "full" })
          : Effect.succeed(seatIn(playback, playback.sequel))
      })
  }
  const replays: ReplaysService = {
    open: (replay, as) =>
      Effect.sync(() => {
        const playback = new Playback(game, replay, `${showingPrefix}${++opened}` as RoomId)
        stages.set(playback.room, { playback, listeners: new Set() })
        if (as === "featured") featured = playback.room
        if (stages.size > showingsMax) stages.delete([...stages.keys()].find((room) => room !== featured)!)
        return playback.showing
      }),
    steer: (room, steering) =>
      Effect.sync(() => {
        const stage = stages.get(room)
        if (stage !== undefined && Object.keys(steering).length > 0) {
          stage.playback.steer(steering)
          notifyListeners(stage)
        }
        return stage?.playback.showing ?? null
      }),
    featured: Effect.sync(() => featured)
  }
  return Context.add(ServedClient.contextOf(client), Replays, replays)
}))
