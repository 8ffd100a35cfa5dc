/** Tells the player what the network, or an error in the rules, has done to the match. */
import type { Reload } from "hostless/client"
import { useConnection, useRollback } from "hostless/react"
import { useState } from "react"
import type { RoomProps } from "./props.ts"

export const updates: Record<Reload, string> = {
  reloading: "The game was updated. Reloading…",
  waiting: "The game was updated. Waiting for the new version to load…",
  stopped: "The game was updated, but the new version did not load. Reload this page in a few minutes."
}

export const updating = "The game is being updated. Your match is saved, and continues here afterwards."

export const Status = ({ room }: RoomProps) => {
  const { error, host, hostPlayer, status } = useConnection(room)
  const texts: Record<string, string> = {
    connected: `Host: ${hostPlayer ?? host}`,
    waiting: "Waiting for a host…",
    reconnecting: "Reconnecting…",
    suspended: "Paused"
  }
  return <p id="status" role="status" data-state={status}>{error?.message ?? texts[status] ?? "Disconnected"}</p>
}

/** Where no server hosts the game, a player can give up a game whose rules have failed. */
const Fault = ({ canRestart, message, room }: RoomProps & { canRestart: boolean; message: string }) => {
  const [problem, setProblem] = useState<string | null>(null)
  const restart = () => room.restart().catch((error) => setProblem(error.message))
  return (
    <p id="fault">
      {problem ?? message}
      {canRestart && <button onClick={restart}>Start again</button>}
    </p>
  )
}

export const Notices = ({ room }: RoomProps) => {
  const { fault, isSaved, majority } = useConnection(room)
  const [rollback, dismiss] = useRollback(room)
  const [problem, setProblem] = useState<string | null>(null)
  const recover = () => room.recover().catch((error) => setProblem(error.message))
  return (
    <div className="notices" role="status">
      {fault && <Fault room={room} {...fault} />}
      {rollback && (
        <p id="rollback">
          The last {Math.ceil(rollback.seconds)} s of play were undone, because the game also went on without you.
          <button onClick={dismiss}>OK</button>
        </p>
      )}
      {majority && (
        <p>
          {problem ?? `The game is paused until ${majority.needed} of its ${majority.of} devices are back.`}
          <button onClick={recover}>Continue without them</button>
        </p>
      )}
      {!isSaved && !import.meta.env.DEV && <p id="unsaved">This match is not being saved on this device.</p>}
    </div>
  )
}
