/** The ways in which an app listens to a room, whether that is live or a replay. */
import { Listeners } from "./Listeners.ts"
import type { Frame, Room, RoomState } from "./Room.ts"

type Subscribe<State> = (listener: (state: State) => void) => () => void

/** `current` is null before the first view. */
export const subscribeTo =
  <State>(changes: Listeners<void>, current: () => State | null): Subscribe<State> => (listener) => {
    // A built-in function, such as a promise's `resolve`, declares a parameter without wanting the values.
    if (listener.length === 0 || String(listener).includes("[native code]")) return changes.add(listener as () => void)
    const state = current()
    if (state !== null) listener(state)
    return changes.add(() => listener(current()!))
  }

export const viewListener =
  (subscribe: Subscribe<RoomState>, current: () => RoomState): Room["onView"] => (listener) => {
    let { privateView, view } = current()
    listener(view)
    return subscribe(() => {
      if (view === current().view && privateView === current().privateView) return
      ;({ privateView, view } = current())
      listener(view)
    })
  }

const nextFrame = (draw: () => void): unknown => globalThis.requestAnimationFrame?.(draw) ?? setTimeout(draw, 16)

/**
 * Calls listeners on each animation frame, for as long as there are any and the room is open. Returns the function that
 * adds a listener.
 */
export const frameLoop = (frame: () => Frame<unknown>, isClosed: () => boolean): Room["onFrame"] => {
  const frames = new Listeners<Frame<unknown>>()
  let isDrawing = false
  const draw = (): void => {
    isDrawing = !isClosed() && !frames.isEmpty
    if (!isDrawing) return
    nextFrame(draw)
    frames.emit(frame())
  }
  return (listener) => {
    if (!isDrawing) nextFrame(draw)
    isDrawing = true
    return frames.add(listener)
  }
}
