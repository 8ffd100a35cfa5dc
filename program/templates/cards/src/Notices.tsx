/** Tells the player what the network, or an error in the rules, has done to the match. */
import type { Download, QueuePlace, Reload } from "hostless/client"
import { useConnection, useRollback } from "hostless/react"
import { useState } from "react"
import type { RoomProps } from "./props.ts"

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

export const Status = ({ room }: RoomProps) => {
  const { error, host, hostPlayer, isWeak, queue, status } = useConnection(room)
  const texts: Record<string, string> = {
    connected: isWeak ? "Weak connection" : `Host: ${hostPlayer ?? host}`,
    waiting: "Waiting for a host…",
    reconnecting: queue ? queued(queue) : "Reconnecting…",
    suspended: "Paused"
  }
  return <p id="status" role="status" data-state={status}>{error?.message ?? texts[status] ?? "Disconnected"}</p>
}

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
  const { fault, isSaved, isSuperseded, majority } = useConnection(room)
  const [rollback, dismiss] = useRollback(room)
  return (
    <div className="notices" role="status">
      {fault && (
        <Offer id="fault" text={fault.message} label="Start again" act={fault.canRestart ? room.restart : undefined} />
      )}
      {isSuperseded && (
        <Offer id="elsewhere" text="You are playing on another device or tab." label="Play here" act={room.playHere} />
      )}
      {rollback && (
        <p id="rollback">
          The last {Math.ceil(rollback.seconds)} s of play were undone, because the game also went on without you.
          <button onClick={dismiss}>OK</button>
        </p>
      )}
      {majority && (
        <Offer
          id="majority"
          text={`The game is paused until ${majority.needed} of its ${majority.of} devices are back.`}
          label="Continue without them"
          act={room.recover}
        />
      )}
      {!isSaved && !import.meta.env.DEV && <p id="unsaved">This match is not being saved on this device.</p>}
    </div>
  )
}
