/** Connects the page to the game. The client reconnects, changes node and resumes the seat by itself. */
import { type ClientError, connect, type EventInfo, type Motion, showNetworkSliders } from "hostless/client"
import game from "../game.ts"
import type { Event, View } from "../schemas.ts"
import { watchControls } from "./controls.ts"
import { painter } from "./draw.ts"
import { byId, type Duel, showHud } from "./hud.ts"
import { handleError, loading, queued, showNotices, updating } from "./notices.ts"
import { particles } from "./particles.ts"
import { showRating } from "./rating.ts"
import { offerReplays } from "./replay.ts"
import { speaker } from "./sounds.ts"

/** These points move smoothly between ticks, and glide to their new place after a correction. */
const motion: Motion<View> = {
  track: (view) => Object.fromEntries(Object.entries(view.fighters).map(([seat, { x, y }]) => [seat, [x, y]])),
  snapBeyond: 150
}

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
  // A replay is a room like any other, so this draws both.
  const present = (one: Duel) => {
    // A punch is heard at once, although it may turn out to have missed. A knockout waits for the host.
    one.onEvent((event, info) => event.type !== "knockout" && show(event, info), {
      predicted: true,
      onCancel: effects.cancel
    })
    one.onEvent((event, info) => event.type === "knockout" && show(event, info))
    one.onFrame((frame) => {
      if (one !== current()) return
      paint(frame, one.result)
      showHud(one, frame)
    })
    one.onError(showError)
  }
  const current = offerReplays(room, { motion, present, showError })
  present(room)

  watchControls(byId("pad"), (input) => room.setInput(input))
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
  ...motion
}).then(play, showError)
