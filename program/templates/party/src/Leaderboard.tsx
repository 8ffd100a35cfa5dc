/** The players with the most wins on these servers. Between tabs nobody is remembered, so it shows nothing there. */
import { useLeaderboard } from "hostless/react"
import game from "../game.ts"
import { token } from "./entry.ts"

export const Leaderboard = () => {
  const { data } = useLeaderboard({
    game,
    board: "wins",
    limit: 5,
    refreshMs: 30_000,
    token,
    key: import.meta.env.VITE_GAME_KEY
  })
  if (!data?.entries.length) return null
  return (
    <p className="hint leaderboard">
      Most wins: {data.entries.map(({ name, rank, score }, index) => (
        <span key={index}>
          {index > 0 && " · "}
          {rank}. <bdi>{name}</bdi> ({score})
        </span>
      ))}
    </p>
  )
}
