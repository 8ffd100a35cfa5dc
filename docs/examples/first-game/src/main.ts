import { connect } from "hostless/client"
import game from "../game.ts"

const heading = document.querySelector("h1")!
const status = document.querySelector("p")!
const showError = ({ message }: Error) => void (status.textContent = message)

const addButton = (label: string, onclick: () => void) =>
  document.body.appendChild(Object.assign(document.createElement("button"), { textContent: label, onclick }))

const room = await connect({ game }).catch((error) => {
  showError(error)
  throw error
})
room.onError(showError)

const ready = addButton("Ready", () => room.setReady())
addButton("Roll one", () => room.moves.roll(1).catch(showError))
addButton("Roll two", () => room.moves.roll(2).catch(showError))
addButton("Bank", () => room.moves.bank().catch(showError))

room.subscribe(({ match, players, result, turn, view }) => {
  ready.disabled = match?.ready === true || match?.stage === "playing"
  if (match?.stage === "countdown") heading.textContent = `Starting in ${match.secondsLeft}`
  else if (view === null) heading.textContent = `${players.length} in the lobby`
  else if (result !== null) heading.textContent = `Player ${result.winner} wins!`
  else heading.textContent = turn?.mine ? "Your turn" : `Player ${turn?.seats}'s turn`
})

room.onView((view) => {
  const points = Object.entries(view?.points ?? {}).map(([seat, score]) => `Player ${seat}: ${score}.`)
  status.textContent = `You are player ${room.seat}. Pot: ${view?.pot ?? 0}. ${points.join(" ")}`
})

room.onFrame(() => {
  const leftMs = room.timeLeft()
  document.querySelector("output")!.value = leftMs === null ? "" : `${Math.ceil(leftMs / 1000)} s left`
})
