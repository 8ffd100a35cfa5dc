/** The "Watch again" button, and the controls of the replay. */
import { type ClientError, connect, type Motion, type ReplayRoom } from "hostless/client"
import game from "../game.ts"
import type { View } from "../schemas.ts"
import { byId, type Duel } from "./hud.ts"

interface Page {
  readonly motion: Motion<View>
  /** Draws this room, for as long as it is the one to show. */
  readonly present: (room: Duel) => void
  readonly showError: (error: ClientError) => void
}

/** Returns a function that gives the room to show: the replay while one is open, and otherwise the live room. */
export const offerReplays = (room: Duel, { motion, present, showError }: Page): () => Duel => {
  const slider = byId("replay").querySelector("input")!
  const again = byId("again") as HTMLButtonElement
  let past: ReplayRoom<typeof game> | null = null

  const update = () => {
    // The next match takes over from the replay.
    if (room.result === null) close()
    again.hidden = room.result?.replay === undefined
    byId("replay").hidden = past === null
    if (past === null) return
    const { durationMs, isPaused, positionMs } = past.playback
    Object.assign(slider, { max: durationMs, value: positionMs })
    byId("pause").textContent = isPaused ? "Play" : "Pause"
  }
  const close = () => {
    const closing = past
    past = null
    closing?.close()
  }
  const open = async (replay: string) => {
    past = await connect({ game, ...motion, replay })
    past.subscribe(update)
    present(past)
    update()
  }

  room.subscribe(update)
  again.addEventListener("click", () => {
    again.disabled = true
    open(room.result!.replay!).catch(showError).finally(() => again.disabled = false)
  })
  slider.addEventListener("input", () => past?.seek(slider.valueAsNumber).catch(showError))
  byId("pause").addEventListener("click", () => past?.playback.isPaused ? past.play() : past?.pause())
  byId("close").addEventListener("click", close)
  update()
  return () => past ?? room
}
