/** The hooks for moves, turns, the lobby, the result and timers. */
// oxlint-disable no-restricted-globals -- A component follows the page's own clock.
import * as React from "react"
import type { MatchEnd, MoveCalls } from "../../games/form/Form.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { ClientError } from "../client/ClientError.ts"
import type { ContextRoom, Turn } from "../client/Context.ts"
import type { ActionOf, Room } from "../client/Room.ts"

type Joined<G extends AnyGame> = Room<G> & NoInfer<ContextRoom<G>>

/** The result of `useMoves`. */
export interface MovesResult<G extends AnyGame> {
  /** Each function resolves to whether its move was applied. It never rejects. */
  readonly moves: MoveCalls<ActionOf<G>, Promise<boolean>>
  /** Whether a move from this hook awaits its result. */
  readonly pending: boolean
  /** Why the last move failed. It is cleared by the next move. */
  readonly error: ClientError | null
}

/** Makes moves, and tracks their results for display. */
export const useMoves = <G extends AnyGame>(room: Joined<G>): MovesResult<G> => {
  const [waiting, setWaiting] = React.useState(0)
  const [error, setError] = React.useState<ClientError | null>(null)
  const moves = React.useMemo(() => {
    const tracked = (make: (arg?: unknown) => Promise<void>) => async (arg?: unknown): Promise<boolean> => {
      setError(null)
      setWaiting((count) => count + 1)
      const failure = await make(arg).then(() => null, (thrown: ClientError) => thrown)
      setWaiting((count) => count - 1)
      if (failure !== null) setError(failure)
      return failure === null
    }
    return Object.fromEntries(Object.entries((room as Room).moves).map(([name, make]) => [name, tracked(make)]))
  }, [room])
  return { moves: moves as MovesResult<G>["moves"], pending: waiting > 0, error }
}

const useRead = <A>(subscribe: (listener: () => void) => () => void, read: () => A): A =>
  React.useSyncExternalStore(subscribe, read, read)

/** The state of the game's lobby. */
export const useLobby = <G extends AnyGame>(room: Joined<G>): G["~types"]["lobby"] =>
  useRead(room.subscribe, () => room.lobby)

/** The options of the current or next match. */
export const useOptions = <G extends AnyGame>(room: Joined<G>): G["~types"]["options"] =>
  useRead(room.subscribe, () => room.options)

/** Whose turn it is, or null unless the game has `turns` and is being played. */
export const useTurn = <G extends AnyGame>(room: Joined<G>): Turn | null => useRead(room.subscribe, () => room.turn)

/** How the match has ended, or null unless it is over. */
export const useResult = <G extends AnyGame>(room: Joined<G>): MatchEnd | null =>
  useRead(room.subscribe, () => room.result)

/** The seconds left of the turn, or on one of the game's `shownTimers`, rounded up. Null if it is not running. */
export const useSecondsLeft = <G extends AnyGame>(
  room: Joined<G>,
  timer?: G["~types"]["timer"],
  key?: string | number | null
): number | null => {
  const read = React.useCallback((): number | null => room.timeLeft(timer, key), [key, room, timer])
  const secondsOf = (ms: number | null): number | null => ms === null ? null : Math.ceil(ms / 1_000)
  const [seconds, setSeconds] = React.useState(() => secondsOf(read()))
  React.useEffect(() => {
    let waiting: ReturnType<typeof setTimeout> | undefined
    const update = (): void => {
      clearTimeout(waiting)
      const ms = read()
      setSeconds(secondsOf(ms))
      if (ms !== null && ms > 0) waiting = setTimeout(update, Math.max(20, ms % 1_000 || 1_000))
    }
    update()
    const unsubscribe = room.subscribe(update)
    return () => {
      unsubscribe()
      clearTimeout(waiting)
    }
  }, [read, room])
  return seconds
}
