/** Each hook renders its component again only when its own value changes. */
import * as React from "react"
import type { AnyGame } from "../../games/Game.ts"
import type { ClientError } from "../client/ClientError.ts"
import { connect } from "../client/connect.ts"
import type { ConnectOptions } from "../client/ConnectOptions.ts"
import type { GameRoom } from "../client/Context.ts"
import { type Reload, reloadForUpdate } from "../client/reloadForUpdate.ts"
import type { Playback, ReplayRoom } from "../client/Replay.ts"
import type {
  ConnectionState,
  EventInfo,
  EventOf,
  EventOptions,
  Frame,
  HostChange,
  PrivateViewOf,
  Rollback,
  Room,
  RoomState,
  ViewOf
} from "../client/Room.ts"
import { listSavedMatches, type SavedMatch, type SavedMatchOptions } from "../client/saved/listSavedMatches.ts"

// Named imports would fail under an older React before this check could run.
const { useCallback, useEffect, useMemo, useRef, useState, useSyncExternalStore, version } = React
if (parseInt(version) < 18) {
  throw new Error(`hostless/react needs React 18 or newer, but this app has React ${version}.`)
}

const useLatest = <A>(value: A): { readonly current: A } => {
  const latest = useRef(value)
  useEffect(() => {
    latest.current = value
  })
  return latest
}

/** The result of `useRoom`. Both are null while it is connecting. */
export interface RoomResult<G extends AnyGame, R = GameRoom<G>> {
  readonly room: R | null
  readonly error: ClientError | null
}

const connecting = { room: null, error: null }

/**
 * Connects while the component is mounted. It connects again if `game`, `room`, `resume`, `replay`, `seat`, `code`, `unlisted`,
 * `party`, `quickMatch`, `spectate`, `key` or a `url` that is not a function changes. The other options are read
 * when it connects.
 */
export function useRoom<G extends AnyGame>(
  options: Omit<ConnectOptions<G>, "signal"> & { readonly replay: string }
): RoomResult<G, ReplayRoom<G>>
export function useRoom<G extends AnyGame>(options: Omit<ConnectOptions<G>, "signal">): RoomResult<G>
export function useRoom<G extends AnyGame>(options: Omit<ConnectOptions<G>, "signal">): RoomResult<G> {
  const [result, setResult] = useState<RoomResult<G>>(connecting)
  const latest = useLatest(options)
  const target = JSON.stringify([
    options.url,
    options.key,
    options.room,
    options.resume,
    options.replay,
    String(options.seat),
    options.spectate,
    options.code,
    options.unlisted,
    options.party,
    options.quickMatch
  ])
  useEffect(() => {
    const ending = new AbortController()
    const { signal } = ending
    connect({ ...latest.current, signal }).then(
      (room) => signal.aborted || setResult({ room, error: null }),
      (error: ClientError) => signal.aborted || setResult({ room: null, error })
    )
    return () => {
      ending.abort()
      setResult(connecting)
    }
  }, [latest, options.game, target])
  return result
}

/** The position, speed and length of a replay. */
export const usePlayback = <G extends AnyGame>(room: ReplayRoom<G>): Playback => {
  const read = (): Playback => room.playback
  return useSyncExternalStore(room.subscribe, read, read)
}

/** The result of `listSavedMatches`, which is empty at first. A match that is forgotten leaves the list. */
export const useSavedMatches = (options: SavedMatchOptions): ReadonlyArray<SavedMatch> => {
  const [matches, setMatches] = useState<ReadonlyArray<SavedMatch>>([])
  const latest = useLatest(options)
  const target = JSON.stringify(options.url)
  useEffect(() => {
    let isMounted = true
    const load = async (): Promise<void> => {
      const found = await listSavedMatches(latest.current)
      if (isMounted) setMatches(found.map((match) => ({ ...match, forget: () => match.forget().finally(load) })))
    }
    // The player may have closed or opened a match in another tab.
    addEventListener("focus", load)
    void load()
    return () => {
      isMounted = false
      removeEventListener("focus", load)
    }
  }, [latest, options.game, target])
  return matches
}

const noRoom = (): () => void => () => {}

/** Reloads the page if the game has been updated, while connecting or later. Null until then. See `reloadForUpdate`. */
export const useReload = <G extends AnyGame>(
  { error, room }: { readonly room: Room<G> | null; readonly error: ClientError | null }
): Reload | null => {
  const read = (): boolean => (room?.connection.error ?? error)?.isOutdated === true
  const isOutdated = useSyncExternalStore(room?.subscribe ?? noRoom, read, read)
  const [reload, setReload] = useState<Reload | null>(null)
  useEffect(() => setReload(isOutdated ? reloadForUpdate() : null), [isOutdated])
  return isOutdated ? reload ?? "reloading" : null
}

/** What most hooks need of a room, so that a test's stand-in need not have the rest. */
export interface BasicRoom<G extends AnyGame> extends
  Omit<
    Room<G>,
    | "connection"
    | "link"
    | "lock"
    | "moderation"
    | "offerCode"
    | "onEvent"
    | "onRollback"
    | "recover"
    | "remove"
    | "restart"
  >
{
  readonly connection: Omit<ConnectionState, "isSaved" | "majority">
}

const useValue = <G extends AnyGame, Name extends keyof RoomState>(room: BasicRoom<G>, name: Name): Room<G>[Name] => {
  const read = (): Room<G>[Name] => (room as Room<G>)[name]
  return useSyncExternalStore(room.subscribe, read, read)
}

/** The latest view. With `select`, the component renders again only if the selected value changes (by `Object.is`). */
export const useView = <G extends AnyGame, A = ViewOf<G>>(room: BasicRoom<G>, select?: (view: ViewOf<G>) => A): A => {
  const read = useMemo(() => selecting(room, select), [room, select])
  return useSyncExternalStore(room.subscribe, read, read)
}

/** React needs the same result for the same view, even from a selector that builds a new object each time. */
const selecting = <G extends AnyGame, A>(room: BasicRoom<G>, select?: (view: ViewOf<G>) => A): () => A => {
  let last: { readonly view: unknown; readonly selected: A } | null = null
  return () => {
    const { view } = room
    if (last === null || last.view !== view) last = { view, selected: select ? select(view) : view }
    return last.selected
  }
}

/** The local seat's private view, or null. */
export const usePrivateView = <G extends AnyGame>(room: BasicRoom<G>): Room<G>["privateView"] =>
  useValue(room, "privateView")

/** The local player's seat, or null while spectating. */
export const useSeat = <G extends AnyGame>(room: BasicRoom<G>): RoomState["seat"] => useValue(room, "seat")

/** The seated players, ordered by seat. */
export const usePlayers = <G extends AnyGame>(room: BasicRoom<G>): RoomState["players"] => useValue(room, "players")

/** The state of the match, or null for games without matches. */
export const useMatch = <G extends AnyGame>(room: BasicRoom<G>): RoomState["match"] => useValue(room, "match")

/** The cluster's rooms. */
export const useRooms = <G extends AnyGame>(room: BasicRoom<G>): RoomState["rooms"] => useValue(room, "rooms")

/** The state of the connection. */
export const useConnection = <G extends AnyGame>(room: BasicRoom<G>): RoomState["connection"] =>
  useValue(room, "connection")

/** Whether this player or spectator has been removed from the room. */
export const useIsRemoved = <G extends AnyGame>(room: BasicRoom<G>): boolean => {
  const read = (): boolean => (room as Room<G>).connection.isRemoved === true
  return useSyncExternalStore(room.subscribe, read, read)
}

/** Whether this player may lock the room and remove players, and whether it is locked. */
export const useModeration = <G extends AnyGame>(room: Room<G>): RoomState["moderation"] => useValue(room, "moderation")

/** The latest rollback, or null, and a function that clears it once the player has seen it. */
export const useRollback = <G extends AnyGame>(
  room: Room<G>
): readonly [rollback: Rollback | null, dismiss: () => void] => {
  const [rollback, setRollback] = useState<Rollback | null>(null)
  useEffect(() => room.onRollback(setRollback), [room])
  return [rollback, useCallback(() => setRollback(null), [])]
}

/** The latest change of host since the component was mounted, or null. */
export const useHostChange = <G extends AnyGame>(room: Room<G>): HostChange | null => {
  const [change, setChange] = useState<HostChange | null>(null)
  useEffect(() => room.onHostChange(setChange), [room])
  return change
}

/** Calls `draw` on each animation frame, without rendering the component. */
export const useFrame = <G extends AnyGame>(
  room: BasicRoom<G>,
  draw: (frame: Frame<ViewOf<G>, PrivateViewOf<G>>) => void
): void => {
  const latest = useLatest(draw)
  useEffect(() => room.onFrame((frame) => latest.current(frame)), [latest, room])
}

/** Calls the listener with each of the game's events, without rendering the component. See `Room.onEvent`. */
export const useEvent = <G extends AnyGame>(
  room: Room<G>,
  listener: (event: EventOf<G>, info: EventInfo) => void,
  options: EventOptions<EventOf<G>> = {}
): void => {
  const latest = useLatest({ ...options, listener })
  const { predicted } = options
  useEffect(
    () =>
      room.onEvent((event, info) => latest.current.listener(event, info), {
        predicted,
        onCancel: (event, info) => latest.current.onCancel?.(event, info),
        onGap: () => latest.current.onGap?.()
      }),
    [latest, predicted, room]
  )
}
