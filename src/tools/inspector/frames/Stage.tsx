/** The developer's app, in one frame for each player. */
import { type ReactNode, useRef, useState } from "react"
import type { Inspection } from "../../../protocol/Inspection.ts"
import type { FrameEvent } from "../../../protocol/InspectorServer.ts"
import { control } from "../Calls.ts"
import { useAttempt } from "../Notices.tsx"
import { linkTo } from "../Route.ts"
import { Badge, Dialog, IconButton, Problem } from "../Widgets.tsx"
import type { Frame, Frames } from "./useFrames.ts"

interface PlayerFrameProps {
  readonly app: string
  readonly frame: Frame
  readonly frames: Frames
  readonly inspection: Inspection | undefined
  readonly zoom: number
}

const lagsMs = [0, 50, 100, 200, 500, 1000]

const PlayerFrame = ({ app, frame: { player, report }, frames, inspection, zoom }: PlayerFrameProps): ReactNode => {
  const element = useRef<HTMLIFrameElement>(null)
  const { id, isOffline, lagMs } = player
  const otherRoom = player.room === null && inspection && report?.room !== inspection.id && report?.room
  const seated = otherRoom ? undefined : inspection?.position.seats.find(({ seat }) => seat === report?.seat)
  const remove = (): void => {
    element.current?.dispatchEvent(new Event("hostless-leave" satisfies FrameEvent))
    frames.remove(id)
  }
  return (
    <section className="frame" aria-label={player.name}>
      <header>
        {seated && <span className="seat" title={`Seat ${seated.seat}`}>{seated.seat}</span>}
        <h3>{seated?.name ?? player.name}</h3>
        {otherRoom && <a href={linkTo({ room: otherRoom })}>In another room</a>}
        {report && report.status !== "connected" && <Badge text={report.status} />}
        <select
          aria-label="Lag"
          value={lagMs}
          onChange={({ target }) => frames.change(id, { lagMs: Number(target.value) })}
        >
          {lagsMs.map((ms) => <option key={ms} value={ms}>{ms === 0 ? "No lag" : `${ms} ms`}</option>)}
        </select>
        <label>
          <input
            type="checkbox"
            checked={isOffline}
            onChange={() => frames.change(id, { isOffline: !isOffline })}
          />Offline
        </label>
        <IconButton
          icon="reload"
          label="Reload the frame"
          onClick={() => element.current?.contentWindow?.location.reload()}
        />
        <IconButton icon="close" label="Remove the player" onClick={remove} />
      </header>
      <Problem text={report?.error} />
      <div>
        <iframe
          key={player.room}
          ref={element}
          title={`The app of ${player.name}`}
          src={app}
          data-hostless={JSON.stringify(player)}
          style={{ width: `${100 / zoom}%`, height: `${100 / zoom}%`, transform: `scale(${zoom})` }}
        />
      </div>
    </section>
  )
}

interface Props {
  readonly app: string
  readonly frames: Frames
  readonly inspection: Inspection | undefined
  readonly isHidden: boolean
}

const PlayerDialog = ({ frames, onClose }: { frames: Frames; onClose: () => void }): ReactNode => {
  const [account, setAccount] = useState("")
  const [appChooses, setAppChooses] = useState(false)
  const close = (button: string): void => {
    if (button === "add") frames.add({ account: account || null, ...appChooses && { room: null } })
    onClose()
  }
  return (
    <Dialog title="Add a player" onClose={close}>
      <label>
        Account<input value={account} onChange={({ target }) => setAccount(target.value)} />
      </label>
      <p className="muted">Leave it empty to use your app's own sign-in.</p>
      <label>
        <input type="checkbox" checked={appChooses} onChange={() => setAppChooses(!appChooses)} />Let the app choose the
        room
      </label>
      <footer>
        <button className="primary" value="add">Add</button>
        <button>Cancel</button>
      </footer>
    </Dialog>
  )
}

export const Stage = ({ app, frames, inspection, isHidden }: Props): ReactNode => {
  const attempt = useAttempt()
  const [zoom, setZoom] = useState(0.67)
  const [isAdding, setAdding] = useState(false)
  const seats = inspection?.position.seats ?? []
  const vacancies = seats.filter(({ isVacant }) => isVacant).length
  const absent = seats.filter(({ isAway, isVacant, seat }) =>
    isAway && !isVacant && !frames.shown.some(({ report }) => report?.seat === seat)
  )
  const playAs = async ({ account, name, seat }: typeof seats[number]): Promise<void> => {
    const room = inspection!.id
    if (account === null) await control("vacate", { id: room, seat })
    frames.add({ room, name, ...account !== null && { account } })
  }
  const hasBot = inspection?.game.hasBot
  return (
    <section className="stage" aria-label="Players" hidden={isHidden}>
      <div className="row">
        <button onClick={() => frames.add()}>Add a player</button>
        <button onClick={() => setAdding(true)}>Add as…</button>
        <button
          disabled={!hasBot}
          title={hasBot === false ? "The game has no bot." : undefined}
          onClick={() => attempt(async () => (await control("bot", { id: inspection!.id })).notice)}
        >
          Add a bot
        </button>
        {absent.map((one) => (
          <button key={one.seat} onClick={() => attempt(() => playAs(one))}>Play as {one.name}</button>
        ))}
        {vacancies > 0 && <span className="muted">Vacant seats: {vacancies}. The next players to join get them.</span>}
        <label className="end muted">
          Zoom
          <select value={zoom} onChange={({ target }) => setZoom(Number(target.value))}>
            {[33, 50, 67, 100].map((percent) => <option key={percent} value={percent / 100}>{percent}%</option>)}
          </select>
        </label>
      </div>
      <div className="frames">
        {frames.shown.map((frame) => (
          <PlayerFrame
            key={frame.player.id}
            {...{ app, frame, frames, inspection, zoom }}
          />
        ))}
      </div>
      {isAdding && <PlayerDialog frames={frames} onClose={() => setAdding(false)} />}
    </section>
  )
}
