import { authHeaders, connect, loadLeaderboard, loadPlayer } from "hostless/client"
import { useLeaderboard } from "hostless/react"
import { testRoom } from "hostless/testkit"
import game from "./players-game.ts"

declare const show: (text: string) => void
declare const typed: string
declare const button: HTMLButtonElement

const { rating, saved } = await loadPlayer({ game })

const top = await loadLeaderboard({ game, board: "wins", limit: 10 })
const more = top.next && await loadLeaderboard({ game, board: "wins", after: top.next })
const near = await loadLeaderboard({ game, board: "wins", aroundMe: true })

export const Ranking = () => {
  const { data } = useLeaderboard({ game, board: "wins" })
  return <ol>{data?.entries.map(({ name, rank, score }, at) => <li key={at} value={rank}>{name}: {score}</li>)}</ol>
}

const response = await fetch("/api/game/wins", { headers: await authHeaders({ game }) })

const room = await connect({ game, quickMatch: true, name: "Ada" })
room.setReady()
button.onclick = () => room.moves.pull()

room.onFrame(() => {
  const { match, players, search } = room
  if (search !== null) show(`Searching for ${Math.floor((Date.now() - search.sinceMs) / 1000)} s`)
  else if (match?.stage === "playing") show(`You are in team ${players.find(({ self }) => self)?.team}`)
})

const leader = await connect({ game, party: true, name: "Ada" })
leader.offerCode(({ code }) => show(`Join my party with ${code}`))

const friend = await connect({ game, code: typed, name: "Bo" })

const match = testRoom(game, { players: ["Ada", "Bo", "Cy", "Di"], queued: true, savedData: [{ wins: 4 }] })
for (let count = 0; count < 10; count++) match.moves(1).pull()
console.log(match.saved(1), match.rating(1), match.leaderboard("wins"))

export { friend, more, near, rating, response, saved }
