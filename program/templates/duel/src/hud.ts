/** The health bars, the banner and the menu. */
import type { Frame, GameRoom } from "hostless/client"
import { rules } from "../fighter.ts"
import type game from "../game.ts"
import type { View } from "../schemas.ts"

export type Duel = GameRoom<typeof game>

export const byId = (id: string) => document.getElementById(id)!

/** Screen readers announce a status again whenever its text is set. */
const write = (element: Element, text: string) => {
  if (element.textContent !== text) element.textContent = text
}

const winnerOf = ({ players, result, seat, view }: Duel) => {
  const winner = (result?.players ?? players).find((one) => one.seat === (result ?? view)?.winner)
  return winner === undefined ? null : winner.seat === seat ? "You win" : `${winner.name} wins`
}

/** The result still knows a player who has left. */
const resultOf = (room: Duel) => {
  const { players = [], voided } = room.result ?? {}
  const gone = players.find(({ exit, seat }) => exit !== null && seat !== room.seat)
  return voided ? "Match cancelled" : `${gone ? `${gone.name} left. ` : ""}${winnerOf(room) ?? "Draw"}`
}

const msLeftIn = (room: Duel) => room.timeLeft("endRound") ?? rules.roundMs

/** A result comes from the confirmed `room.view`, so that a rollback never takes back a win. */
const bannerOf = (room: Duel, view: View | null) => {
  const { secondsLeft, stage } = room.match!
  if (stage === "countdown" || stage === "resuming") return `${secondsLeft}`
  if (stage === "frozen") return "Waiting for a player…"
  if (stage !== "playing" || view === null) return ""
  if (view.phase === "intro") return `Round ${view.round}`
  if (room.view?.phase === "result") return winnerOf(room)?.concat(" the round") ?? "Draw"
  return view.phase === "fight" && msLeftIn(room) > rules.roundMs - 700 ? "Fight!" : ""
}

const showBars = (room: Duel, { players, view }: Frame<View | null>) => {
  const fighters = Object.entries(view?.fighters ?? {})
  byId("bars").hidden = fighters.length < 2
  fighters.forEach(([seat, { guard, health, wins }], index) => {
    const bar = document.querySelectorAll<HTMLElement>(".fighter")[index]
    const player = players.find((one) => one.seat === Number(seat))
    bar.style.setProperty("--color", player?.color ?? "gray")
    bar.style.setProperty("--health", `${100 * health / rules.health}%`)
    bar.style.setProperty("--guard", `${100 * guard / rules.guard}%`)
    write(bar.querySelector("b")!, player?.name ?? "")
    write(bar.querySelector("span")!, "●".repeat(wins).padEnd(room.options.roundsToWin, "○"))
  })
  const isDecided = view?.phase === "result" || room.view?.phase === "result"
  const doubt = room.connection.status === "connected" ? "" : "?"
  if (!isDecided) write(byId("clock"), `${Math.ceil(msLeftIn(room) / 1000)}${doubt}`)
}

const showSearch = ({ search }: Duel) => {
  const seconds = search && Math.floor((Date.now() - search.sinceMs) / 1000)
  write(byId("ready"), search === null ? "Find an opponent" : "Stop searching")
  write(byId("opponent"), search === null ? "" : `Looking for an opponent… ${seconds} s`)
}

const showMenu = (room: Duel) => {
  const { ready, stage } = room.match!
  const opponent = room.players.find(({ self }) => !self)
  const isQuickMatch = room.id.startsWith("quick--")
  const isOpen = stage === "lobby" || stage === "over"
  byId("menu").hidden = !isOpen || room.connection.fault?.canRestart === true || room.connection.isSuperseded === true
  byId("pad").hidden = isOpen || room.seat === null
  byId("watching").hidden = isOpen || room.seat !== null
  byId("join").hidden = room.seat !== null
  byId("lobby").hidden = room.seat === null
  byId("bots").hidden = opponent !== undefined || isQuickMatch
  byId("ready").hidden = opponent === undefined && !isQuickMatch
  byId("back").hidden = !isQuickMatch
  write(document.querySelector("h1")!, stage === "over" ? resultOf(room) : "Rooftop Duel")
  if (isQuickMatch && (room.search !== null || opponent === undefined || opponent.bot)) return showSearch(room)
  write(byId("ready"), ready ? "Not ready" : stage === "over" ? "Rematch" : "Ready")
  write(
    byId("opponent"),
    opponent === undefined
      ? "Wait for a friend, or fight a bot."
      : `${opponent.name} is ${opponent.ready ? "ready" : "not ready yet"}.`
  )
}

export const showHud = (room: Duel, frame: Frame<View | null>) => {
  showBars(room, frame)
  showMenu(room)
  write(byId("banner"), bannerOf(room, frame.view))
}
