/** Calls listeners on each animation frame, for as long as there are any and the room is open. */
import { Listeners } from "./Listeners.ts"
import type { Frame, Room } from "./Room.ts"

const nextFrame = (draw: () => void): unknown => globalThis.requestAnimationFrame?.(draw) ?? setTimeout(draw, 16)

/** Returns the function that adds a listener. */
export const frameLoop = (room: Pick<Room, "frame"> & { readonly isClosed: boolean }): Room["onFrame"] => {
  const frames = new Listeners<Frame<unknown>>()
  let isDrawing = false
  const draw = (): void => {
    isDrawing = !room.isClosed && !frames.isEmpty
    if (!isDrawing) return
    nextFrame(draw)
    frames.emit(room.frame())
  }
  return (listener) => {
    if (!isDrawing) nextFrame(draw)
    isDrawing = true
    return frames.add(listener)
  }
}
