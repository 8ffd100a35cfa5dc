import { useRef, useState } from "react"
import type { ControlName, ControlRequest, Inspection } from "../../../protocol/Inspection.ts"
import { type CallFailure, control } from "../Calls.ts"
import { closeOverlays } from "../frames/Overlays.ts"
import { useAttempt } from "../Notices.tsx"
import { useAnswer } from "../useAnswer.ts"

export interface Room {
  readonly inspection: Inspection
  /** Whether the controls work. Otherwise the timeline can only be browsed. */
  readonly isControlled: boolean
  /** The event that the panels stay on. Without one, they follow the players. */
  readonly selected: number | undefined
  readonly select: (at: number | undefined) => void
  readonly refresh: () => void
  /** Runs a control after the earlier ones, and shows its notice or error. */
  readonly run: <Name extends Exclude<ControlName, "save" | "measure">>(
    name: Name,
    request: Omit<ControlRequest<Name>, "id">
  ) => Promise<void>
}

export interface RoomProps {
  readonly room: Room
}

export interface Subject {
  readonly id: string
  /** The key of a stored failure to show instead of the room. */
  readonly recording: string | undefined
  /** The number of files loaded so far. Each replaces the timeline. */
  readonly loads: number
}

export const useRoom = (
  { id, loads, recording }: Subject,
  everyMs: number | null
): { readonly room: Room | undefined; readonly error: CallFailure | undefined } => {
  const timeline = JSON.stringify([id, recording, loads])
  const [selection, setSelection] = useState<{ timeline: string; at: number | undefined }>()
  const selected = selection?.timeline === timeline ? selection.at : undefined
  const select: Room["select"] = (at) => setSelection({ timeline, at })
  const { answer, error, refresh } = useAnswer<Inspection>(
    "backend/inspect",
    { id, recording, at: selected },
    everyMs,
    timeline
  )
  const attempt = useAttempt()
  const queue = useRef(Promise.resolve())
  const lastSeek = useRef<Promise<void>>(null)
  const run: Room["run"] = (name, request) => {
    const turn: Promise<void> = queue.current.then(async () => {
      // Dragging the slider asks for positions faster than the node can reach them.
      if (name === "seek" && lastSeek.current !== turn) return
      if (name === "seek" || name === "step") closeOverlays()
      await attempt(async () => (await control(name, { ...request, id } as ControlRequest<typeof name>)).notice)
      select(undefined)
      refresh()
    })
    if (name === "seek") lastSeek.current = turn
    queue.current = turn
    return turn
  }
  const isGone = error?.reason === "not-found" && selected === undefined
  if (answer === undefined || isGone) return { room: undefined, error }
  return { room: { inspection: answer, isControlled: answer.readOnly === null, selected, select, refresh, run }, error }
}
