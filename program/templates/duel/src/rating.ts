/** The player's rating and the best players. Only servers with the server file have them, so elsewhere they stay hidden. */
import { loadLeaderboard, loadPlayer } from "hostless/client"
import game from "../game.ts"
import { byId, type Duel } from "./hud.ts"

const show = async ({ result, seat }: Duel) => {
  const [{ rating }, { entries }] = await Promise.all([
    loadPlayer({ game }),
    loadLeaderboard({ game, board: "rating", limit: 3 })
  ])
  const best = entries.map(({ name, rank, score }) => `${rank}. ${name} (${score})`)
  const change = result?.players.find((player) => player.seat === seat)?.ratingChange
  const gain = change ? ` (${change > 0 ? "+" : "−"}${Math.abs(change)})` : ""
  byId("rating").textContent = [`Your rating: ${rating}${gain}`, ...best].join(" · ")
  byId("rating").hidden = byId("rated").hidden = false
}

export const showRating = (room: Duel) => {
  const refresh = () => show(room).catch(({ reason }) => reason === "invalid" && unsubscribe())
  let { result } = room
  const unsubscribe = room.subscribe(() => {
    // The servers need a moment to settle a result.
    if (result === null && room.result !== null && room.rated) setTimeout(refresh, 1000)
    result = room.result
  })
  void refresh()
}
