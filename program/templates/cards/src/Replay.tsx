import type { ReplayRoom } from "hostless/client"
import { usePlayback, useRoom } from "hostless/react"
import game from "../game.ts"
import { Table } from "./Table.tsx"

const Controls = ({ past }: { past: ReplayRoom<typeof game> }) => {
  const { durationMs, isPaused, positionMs } = usePlayback(past)
  return (
    <>
      <button onClick={() => isPaused ? past.play() : past.pause()}>{isPaused ? "Play" : "Pause"}</button>
      <input
        type="range"
        aria-label="Position"
        max={durationMs}
        value={positionMs}
        onChange={({ target }) => past.seek(target.valueAsNumber).catch(console.error)}
      />
    </>
  )
}

/** A replay is a room like any other, so the same table draws it. */
export const Replay = ({ id, onClose }: { id: string; onClose: () => void }) => {
  const { error, room: past } = useRoom({ game, replay: id })
  return (
    <div className="replay">
      {past === null ? <p className="sheet" role="status">{error?.message ?? "Loading…"}</p> : (
        <fieldset disabled>
          <Table room={past} />
        </fieldset>
      )}
      <div className="row">
        {past !== null && <Controls past={past} />}
        <button onClick={onClose}>Close</button>
      </div>
    </div>
  )
}
