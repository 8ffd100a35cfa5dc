/** The moderator's dialog for managing players and locking or closing the room. */
import { useAtomValue } from "@effect-atom/atom-react"
import { type FormEvent, type JSX, useRef, useState } from "react"
import type { ScenePlayer } from "../../../browser/scene/Scene.ts"
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import type { Measure } from "../../../protocol/Moderation.ts"
import type { Controller } from "../Controller.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"
import { Face } from "./marks.tsx"

/** Applies a moderator action. Returns an error message, or null on success. */
const take = async (controller: Controller, room: RoomId, measure: Measure): Promise<string | null> => {
  try {
    const response = await controller.ask("api/moderate", "POST", JSON.stringify({ room, measure }))
    return response.ok ? null : (await response.text()).trim()
  } catch {
    return words.page.noAnswer
  }
}

type Take = (measure: Measure) => void

const Renaming = ({ done, player, take }: {
  readonly player: ScenePlayer
  readonly take: Take
  readonly done: () => void
}): JSX.Element => {
  const [name, setName] = useState(player.name)
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (name.trim() !== "") take({ _tag: "rename", seat: player.seat as SeatId, name: name.trim() })
    done()
  }
  return (
    <form className="charge-name" onSubmit={submit}>
      <input
        value={name}
        maxLength={24}
        autoFocus
        aria-label={words.charge.newName(player.name)}
        onChange={(event) => setName(event.target.value)}
      />
      <button className="secondary">{words.charge.rename}</button>
    </form>
  )
}

const Player = ({ isMuted, player, take }: {
  readonly player: ScenePlayer
  readonly isMuted: boolean
  readonly take: Take
}): JSX.Element => {
  const [isRenamed, rename] = useState(false)
  const seat = player.seat as SeatId
  return (
    <li className="charge-player">
      <Face color={player.color} asleep={player.away} />
      {isRenamed
        ? <Renaming player={player} take={take} done={() => rename(false)} />
        : (
          <>
            <span className="charge-text">{player.name}</span>
            <span className="charge-acts">
              <button type="button" className="secondary" onClick={() => rename(true)}>{words.charge.rename}</button>
              <button
                type="button"
                className="secondary"
                aria-pressed={isMuted}
                onClick={() => take({ _tag: "mute", seat, on: !isMuted })}
              >
                {isMuted ? words.charge.resume : words.charge.pause}
              </button>
              <button type="button" className="secondary" onClick={() => take({ _tag: "remove", seat })}>
                {words.charge.remove}
              </button>
            </span>
          </>
        )}
    </li>
  )
}

/** Closing ends the game for everyone, so it needs a second click. */
const Closing = ({ take }: { readonly take: Take }): JSX.Element => {
  const [isSure, ask] = useState(false)
  const click = (): void => {
    if (isSure) take({ _tag: "close" })
    ask(!isSure)
  }
  return (
    <button type="button" className="secondary" onClick={click} onBlur={() => ask(false)}>
      {isSure ? words.charge.closeForSure : words.charge.close}
    </button>
  )
}

export const ModeratorDialog = (): JSX.Element | null => {
  const controller = useController()
  const { room } = useAtomValue(state.presence)
  const cluster = useAtomValue(state.cluster)
  const players = useAtomValue(state.players)
  const moderation = useAtomValue(state.moderation)
  const [refusal, setRefusal] = useState<string | null>(null)
  const dialog = useRef<HTMLDialogElement>(null)
  const isHere = useAtomValue(state.isHere)
  const isOurs = cluster?.rooms.some((one) => one.room === room && one.isOurs === true) === true
  if (room === null || !isOurs || !isHere) return null
  const act: Take = (measure) => void take(controller, room, measure).then(setRefusal)
  const isLocked = moderation?.isLocked === true
  const others = players.filter(({ seat }) => seat !== controller.session.details.seat)
  return (
    <>
      <button type="button" className="secondary" onClick={() => dialog.current?.showModal()}>
        {words.charge.open}
      </button>
      <dialog ref={dialog} className="share charge" aria-labelledby="charge-title">
        <h2 id="charge-title">{words.charge.title}</h2>
        <p>{words.charge.about}</p>
        {refusal !== null && <p className="refusal" role="alert">{refusal}</p>}
        <div className="charge-room">
          {/* Between tabs, the lock is under Invite. */}
          {controller.session.tab === null && (
            <button
              type="button"
              className="secondary"
              aria-pressed={isLocked}
              onClick={() => act({ _tag: "lock", on: !isLocked })}
            >
              {isLocked ? words.charge.unlock : words.charge.lock}
            </button>
          )}
          <Closing take={act} />
        </div>
        {others.length > 0 && (
          <ul className="charge-players">
            {others.map((player) => (
              <Player
                key={player.seat}
                player={player}
                isMuted={moderation?.muted.some((seat) => seat === player.seat) === true}
                take={act}
              />
            ))}
          </ul>
        )}
        <form method="dialog">
          <button className="secondary">{words.charge.done}</button>
        </form>
      </dialog>
    </>
  )
}
