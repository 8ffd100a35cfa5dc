/** Tells players what the network, or an error in the rules, has done to their game, in their words. */
import type { ClientError, ClientErrorReason, Download, QueuePlace, Reload } from "hostless/client"
import { useConnection, useRollback } from "hostless/react"
import { useState } from "react"
import type { RoomProps } from "./props.ts"

const problems: Partial<Record<ClientErrorReason, string>> = {
  "no-room": "There is no game with that code. Check the TV and try again.",
  key: "That did not get you in. Check the code, or scan the QR code on the TV.",
  removed: "You were removed from this game.",
  full: "This game is full.",
  locked: "This game is closed to new players.",
  token: "You are now playing on another screen.",
  busy: "The game is busy. Try again in a moment.",
  unreachable: "Cannot reach the game. Check your connection and try again.",
  version: "The game is being updated. Try again in a moment.",
  expired: "This game has ended, because nobody played for too long."
}

export const updates: Record<Reload, string> = {
  reloading: "The game was updated. Reloading…",
  waiting: "The game was updated. Waiting for the new version to load…",
  stopped: "The game was updated, but the new version did not load. Reload this page in a few minutes."
}

export const updating = "The game is being updated. Your match is saved, and continues here afterwards."

export const queued = (queue: QueuePlace | null) => {
  if (queue === null) return "Connecting…"
  const seconds = Math.ceil(queue.waitMs / 1000)
  return `Many players are joining. You are number ${queue.place} in the queue, about ${seconds} s to go.`
}

export const loading = ({ receivedBytes, totalBytes }: Download) =>
  `Loading the game… ${Math.floor(100 * receivedBytes / totalBytes)}%`

export const explain = (error: ClientError): string => problems[error.reason] ?? error.message

/** A notice with a button. If the button's request fails, the reason replaces the text. */
const Offer = ({ act, id, label, text }: { act?: () => Promise<void>; id: string; label: string; text: string }) => {
  const [problem, setProblem] = useState<string | null>(null)
  return (
    <p id={id}>
      {problem ?? text}
      {act && <button onClick={() => act().catch((error) => setProblem(error.message))}>{label}</button>}
    </p>
  )
}

export const Notices = ({ room }: RoomProps) => {
  const { fault, host, hostPlayer, isSuperseded, isWeak, queue, status } = useConnection(room)
  const [rollback, dismiss] = useRollback(room)
  return (
    <div id="status" role="status" data-state={status} data-host={hostPlayer ?? host}>
      {status !== "connected" && status !== "suspended" && <p>{queue ? queued(queue) : "Reconnecting…"}</p>}
      {status === "connected" && isWeak && <p>Weak connection</p>}
      {fault && (
        <Offer id="fault" text={fault.message} label="Start again" act={fault.canRestart ? room.restart : undefined} />
      )}
      {isSuperseded && (
        <Offer id="elsewhere" text="You are playing on another device or tab." label="Play here" act={room.playHere} />
      )}
      {rollback && (
        <p>
          The connection dropped, and the game went back {Math.ceil(rollback.seconds)} s.
          <button onClick={dismiss}>OK</button>
        </p>
      )}
    </div>
  )
}
