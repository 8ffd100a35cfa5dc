/** Tells players what the network has done to their game, in their words. */
import type { ClientError, ClientErrorReason, Reload } from "hostless/client"
import { useConnection, useRollback } from "hostless/react"
import type { RoomProps } from "./props.ts"

const problems: Partial<Record<ClientErrorReason, string>> = {
  "no-room": "There is no game with that code. Check the TV and try again.",
  key: "That did not get you in. Check the code, or scan the QR code on the TV.",
  refused: "You were not let in.",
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

export const Notices = ({ room }: RoomProps) => {
  const { host, hostPlayer, status } = useConnection(room)
  const [rollback, dismiss] = useRollback(room)
  return (
    <div id="status" role="status" data-state={status} data-host={hostPlayer ?? host}>
      {status !== "connected" && <p>Reconnecting…</p>}
      {rollback && (
        <p>
          The connection dropped, and the game went back {Math.ceil(rollback.seconds)} s.
          <button onClick={dismiss}>OK</button>
        </p>
      )}
    </div>
  )
}
