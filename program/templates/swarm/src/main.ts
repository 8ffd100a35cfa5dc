/** Connects the page to the game. The client reconnects, changes node and resumes the seat by itself. */
import { type ClientError, connect, showNetworkSliders } from "hostless/client"
import game from "../game.ts"
import { watchControls } from "./controls.ts"
import { painter } from "./draw.ts"
import { element, type SeaRoom, showHud } from "./hud.ts"
import { handleError, loading, queued, showNotices, updating } from "./notices.ts"
import { trackPrivate } from "./scene.ts"

const [canvas, status] = [document.querySelector("canvas")!, element("status")]

const showError = (error: ClientError) => {
  status.textContent = handleError(error)
}

const onSubmit = (id: string, submit: () => void) =>
  element(id).addEventListener("submit", (event) => {
    event.preventDefault()
    submit()
  })

const play = (room: SeaRoom) => {
  const paint = painter(canvas)
  const controls = watchControls(canvas, element("dash"), (input) => room.seat !== null && room.setInput(input))
  room.onFrame((frame) => paint(frame, controls.stick()))
  room.onError(showError)
  showHud(room)
  showNotices(room, status, element("notice"))
  if (import.meta.env.DEV) showNetworkSliders(room)

  onSubmit("join", () => room.join({ name: element("join").querySelector("input")!.value }).catch(showError))
  // The rules refuse the second half of a double click, which is not worth a message.
  onSubmit("caught", () => room.moves.respawn().catch((error) => error.reason === "refused" || showError(error)))
}

connect({
  game,
  autoJoin: false,
  roomList: false,
  onUpdating: () => status.textContent = updating,
  onProgress: (download) => status.textContent = loading(download),
  onQueue: (queue) => status.textContent = queued(queue),
  trackPrivate,
  snapBeyond: 200
}).then(play, showError)
