/** Tells players what the network, or an error in the rules, has done to their game, in their words. */
import type { ClientError, ClientErrorReason, Reload } from "hostless/client"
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

export const explain = (error: ClientError): string => problems[error.reason] ?? error.message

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
  const { fault, host, hostPlayer, status } = useConnection(room)
  const [rollback, dismiss] = useRollback(room)
  return (
    <div id="status" role="status" data-state={status} data-host={hostPlayer ?? host}>
      {status !== "connected" && status !== "suspended" && <p>Reconnecting…</p>}
      {fault && <Fault room={room} {...fault} />}
      {rollback && (
        <p>
          The connection dropped, and the game went back {Math.ceil(rollback.seconds)} s.
          <button onClick={dismiss}>OK</button>
        </p>
      )}
    </div>
  )
}
