/** The hooks for saved data, leaderboards and the queue. */
// oxlint-disable no-restricted-globals -- A component follows the page's own clock.
import * as React from "react"
import type { AnyGame } from "../../games/Game.ts"
import type { ClientError } from "../client/ClientError.ts"
import type { GameRoom } from "../client/Context.ts"
import {
  type LeaderboardOptions,
  loadLeaderboard,
  loadPlayer,
  type OwnPlayer,
  type PlayerOptions
} from "../client/players.ts"

type Leaderboard = Awaited<ReturnType<typeof loadLeaderboard>>

interface Refreshed {
  /** How often it is read again while the page is visible. @default 5000 */
  readonly refreshMs?: number | undefined
}

interface Loaded<A> {
  /** Null until the first answer. It stays if a later read fails. */
  readonly data: A | null
  readonly error: ClientError | null
}

const nothing = { data: null, error: null }
/** A match's result is usually settled within this time, so a component that appears with it reads again soon. */
const secondReadMs = 1_000

const useLoaded = <Options extends PlayerOptions & Refreshed, A>(
  load: (options: Options) => Promise<A>,
  options: Options,
  query: ReadonlyArray<unknown>
): Loaded<A> => {
  const [loaded, setLoaded] = React.useState<Loaded<A>>(nothing)
  const latest = React.useRef(options)
  React.useEffect(() => {
    latest.current = options
  })
  const { game, key, refreshMs = 5_000, token, url } = options
  const target = JSON.stringify([key, token, url, ...query])
  React.useEffect(() => {
    let reading = new AbortController()
    let timer: ReturnType<typeof setTimeout> | undefined
    const read = async (nextInMs: number, isFirst = false): Promise<void> => {
      if (isFirst || globalThis.document?.hidden !== true) {
        // Each read has a signal of its own, because a connection leaves its listener there.
        reading = new AbortController()
        const { signal } = reading
        const next = await load({ ...latest.current, signal })
          .then((data) => ({ data, error: null }), (error: ClientError) => ({ error }))
        if (signal.aborted) return
        setLoaded((before) => ({ ...before, ...next }))
        if (next.error?.reason === "invalid") return
      }
      if (nextInMs < 2 ** 31) timer = setTimeout(() => void read(refreshMs), nextInMs)
    }
    void read(Math.min(secondReadMs, refreshMs), true)
    return () => {
      reading.abort()
      clearTimeout(timer)
      setLoaded(nothing)
    }
  }, [game, load, refreshMs, target])
  return loaded
}

/** One page of a leaderboard, which is kept up to date. */
export const useLeaderboard = (options: Omit<LeaderboardOptions, "signal"> & Refreshed): Loaded<Leaderboard> =>
  useLoaded(loadLeaderboard, options, [options.board, options.limit, options.after, options.aroundMe])

/** The local player's saved data and rating, which are kept up to date. */
export const usePlayer = <G extends AnyGame>(
  options: Omit<PlayerOptions<G>, "signal"> & Refreshed
): Loaded<OwnPlayer<G["~types"]["saved"]>> => useLoaded(loadPlayer<G>, options, [])

/** For how many whole seconds the local player has been in the queue, or null if they are not. */
export const useSearchSeconds = (room: Pick<GameRoom, "search" | "subscribe">): number | null => {
  const read = (): number | null => room.search?.sinceMs ?? null
  const sinceMs = React.useSyncExternalStore(room.subscribe, read, read)
  const [nowMs, setNowMs] = React.useState(0)
  React.useEffect(() => {
    if (sinceMs === null) return
    const timer = setInterval(() => setNowMs(Date.now()), 250)
    return () => clearInterval(timer)
  }, [sinceMs])
  return sinceMs === null ? null : Math.max(0, Math.floor((nowMs - sinceMs) / 1_000))
}
