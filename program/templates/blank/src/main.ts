import { connect, type QueuePlace } from "hostless/client"
import game from "../game.ts"

const [heading, status] = [document.querySelector("h1")!, document.querySelector("p")!]
const showError = ({ message }: Error) => void (status.textContent = message)
const onQueue = (queue: QueuePlace | null) => {
  status.textContent = queue ? `You are number ${queue.place} in the queue.` : "Connecting…"
}

connect({ game, roomList: false, onQueue }).then((room) => {
  room.onError(showError)
  room.subscribe(({ connection, turn }) => {
    document.querySelector("output")!.value = connection.fault?.message ?? (turn?.mine ? "Your turn" : "")
  })
  room.onView(({ count, lastSeat }) => {
    heading.textContent = count >= 21 ? `Player ${lastSeat} wins!` : `${count} of 21`
    status.textContent = `You are player ${room.seat}.`
  })
  for (const amount of [1, 2, 3] as const) {
    const button = document.body.appendChild(document.createElement("button"))
    button.textContent = `Add ${amount}`
    button.onclick = () => room.moves.add(amount).catch(showError)
  }
}, showError)
