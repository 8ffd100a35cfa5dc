/**
 * React hooks for `hostless/client`. `useRoom` connects, and the other hooks take its room.
 * @example
 * ```ts
 * import { Pong } from "hostless/games"
 * import { useRoom } from "hostless/react"
 *
 * const Status = () => {
 *   const { error, room } = useRoom({ game: Pong })
 *   return error?.message ?? (room === null ? "Connecting…" : "Connected")
 * }
 * ```
 */
export { type MovesResult, useLobby, useMoves, useOptions, useResult, useSecondsLeft, useTurn } from "./contextHooks.ts"
export {
  type BasicRoom,
  type RoomResult,
  useConnection,
  useEvent,
  useFrame,
  useHostChange,
  useIsRemoved,
  useMatch,
  useModeration,
  usePlayback,
  usePlayers,
  usePrivateView,
  useReload,
  useRollback,
  useRoom,
  useRooms,
  useSavedMatches,
  useSeat,
  useView
} from "./hooks.ts"
export { useLeaderboard, usePlayer, useSearchSeconds } from "./playerHooks.ts"
