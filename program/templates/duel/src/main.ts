/** Connects the page to the game. The client reconnects, changes node and resumes the seat by itself. */
import { type ClientError, connect, type EventInfo, showNetworkSliders } from "hostless/client"
import game from "../game.ts"
import type { Event } from "../schemas.ts"
import { watchControls } from "./controls.ts"
import { painter } from "./draw.ts"
import { byId, type Duel, showHud } from "./hud.ts"
import { handleError, loading, queued, showNotices, updating } from "./notices.ts"
import { particles } from "./particles.ts"
import { showRating } from "./rating.ts"
import { speaker } from "./sounds.ts"

const showError = (error: ClientError) => {
  byId("status").textContent = handleError(error)
}

const play = (room: Duel) => {
  const effects = particles()
  const sound = speaker(document.querySelector("#sound")!)
  const paint = painter(document.querySelector("canvas")!, effects)
  const show = (event: Event, info: EventInfo) => {
    sound(event)
    effects.add(event, info)
  }
  // A punch is heard at once, although it may turn out to have missed. A knockout waits for the host.
  room.onEvent((event, info) => event.type !== "knockout" && show(event, info), {
    predicted: true,
    onCancel: effects.cancel
  })
  room.onEvent((event, info) => event.type === "knockout" && show(event, info))

  watchControls(byId("pad"), (input) => room.setInput(input))
  room.onFrame((frame) => {
    paint(frame, room.result)
    showHud(room, frame)
  })
  room.onError(showError)
  showNotices(room, byId("status"), byId("notice"))
  showRating(room)
  if (import.meta.env.DEV) showNetworkSliders(room)

  const form = document.querySelector("form")!
  form.addEventListener("submit", (event) => {
    event.preventDefault()
    const name = String(new FormData(form).get("player"))
    const quickMatch = event.submitter?.id === "rated"
    // In a quick match, being ready means searching.
    room.join({ name, quickMatch }).then(() => quickMatch && room.setReady(), showError)
  })
  byId("back").addEventListener("click", () => room.watch("main").catch(showError))
  byId("ready").addEventListener("click", () => room.setReady(!room.match!.ready))
  for (const level of ["easy", "medium", "hard"] as const) {
    document.querySelector(`[value=${level}]`)!.addEventListener("click", () => {
      room.addBot(level)
      room.setReady()
    })
  }
}

connect({
  game,
  autoJoin: false,
  roomList: false,
  onUpdating: () => byId("status").textContent = updating,
  onProgress: (download) => byId("status").textContent = loading(download),
  onQueue: (queue) => byId("status").textContent = queued(queue),
  // These points move smoothly between ticks, and glide to their new place after a correction.
  track: (view) => Object.fromEntries(Object.entries(view?.fighters ?? {}).map(([seat, { x, y }]) => [seat, [x, y]])),
  snapBeyond: 150
}).then(play, showError)
