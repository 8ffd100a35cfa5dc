import { connect } from "hostless/client"
import game from "./pig.ts"

declare const ready: HTMLButtonElement, roll: HTMLButtonElement
declare const show: (text: string) => void

const room = await connect({ game })
ready.onclick = () => room.setReady()
roll.onclick = () => room.moves.roll(2).catch((error) => show(error.message))
room.subscribe(({ result, view }) => {
  if (view === null) show("Waiting for players.")
  else if (result !== null) show(`Seat ${result.winner} wins.`)
  else show(`Seat ${view.turn} has ${room.timeLeft("turn")} ms left.`)
})
