/** Connects the page to the game. The client reconnects, changes node and resumes the seat by itself. */
import { type ClientError, connect, type GameRoom, showNetworkSliders } from "hostless/client"
import game from "../game.ts"
import { isFlying, rules } from "../physics.ts"
import { watchControls } from "./controls.ts"
import { painter } from "./draw.ts"
import { handleError, loading, queued, showNotices, updating } from "./notices.ts"

type Arena = GameRoom<typeof game>

const [canvas, form] = [document.querySelector("canvas")!, document.querySelector("form")!]
const [status, notice, scores, banner, goal] = ["status", "notice", "scores", "banner", "goal"]
  .map((id) => document.getElementById(id)!)

const showError = (error: ClientError) => {
  status.textContent = handleError(error)
}

/** Lists the five best players, and always your own. */
const showScores = ({ players, view }: Arena) => {
  const ranked = players.map((player) => ({ ...view.ships[player.seat], ...player })).sort((a, b) => b.gems - a.gems)
  scores.replaceChildren(...ranked.flatMap(({ color, gems, name, seat, self, wins }, rank) => {
    if (rank >= 5 && !self) return []
    const row = document.createElement("li")
    row.classList.toggle("self", self)
    row.dataset.seat = `${seat}`
    row.style.setProperty("--color", color)
    row.style.setProperty("--share", `${100 * gems / rules.gemsToWin}%`)
    row.append(
      Object.assign(document.createElement("span"), { textContent: `${name} ${"★".repeat(Math.min(wins, 5))}` }),
      Object.assign(document.createElement("b"), { textContent: `${gems}` })
    )
    return row
  }))
}

const bannerOf = ({ players, seat, view }: Arena) => {
  const winner = players.find((player) => player.seat === view.winner)
  if (winner !== undefined) return winner.self ? "You win the round!" : `${winner.name} wins the round`
  return seat !== null && seat in view.ships && !isFlying(view.ships[seat]) ? "You spilled half of your gems" : ""
}

const play = (room: Arena) => {
  const paint = painter(canvas)
  const controls = watchControls(canvas, (input) => room.seat !== null && room.setInput(input))
  room.onFrame((frame) => paint(frame, room.players, controls.sticks))
  room.onError(showError)

  const update = () => {
    // A player who joins a suspended room gets a seat only when the game continues, but can start it again.
    form.hidden = room.seat !== null || room.connection.fault?.canRestart === true ||
      room.connection.isSuperseded === true
    showScores(room)
    if (banner.textContent !== bannerOf(room)) banner.textContent = bannerOf(room)
  }
  // The view changes 30 times a second, which is more than the text needs.
  setInterval(update, 100)
  showNotices(room, status, notice)
  if (import.meta.env.DEV) showNetworkSliders(room)

  goal.textContent = `${rules.gemsToWin}`
  form.addEventListener("submit", (event) => {
    event.preventDefault()
    room.join({ name: String(new FormData(form).get("player")) }).catch(showError)
  })
}

connect({
  game,
  autoJoin: false,
  roomList: false,
  onUpdating: () => status.textContent = updating,
  onProgress: (download) => status.textContent = loading(download),
  onQueue: (queue) => status.textContent = queued(queue),
  // These values are smoothed between ticks. Everything else is drawn from its launch and the smoothed tick.
  track: ({ ships, tick }) => ({
    ...Object.fromEntries(Object.entries(ships).map(([seat, { x, y }]) => [seat, [x, y]])),
    tick: [tick]
  }),
  predicts: "everything",
  snapBeyond: 150
}).then(play, showError)
