/** The lobby, where the player picks a name, a colour and a room while the game runs behind it. */
import { useAtomValue } from "@effect-atom/atom-react"
import { type CSSProperties, type FormEvent, type JSX, type ReactNode, useEffect, useId, useState } from "react"
import type { RoomOptions } from "../../../browser/scene/Scene.ts"
import { nameOf, type RoomId } from "../../../protocol/Ids.ts"
import type { Stage } from "../../../protocol/Match.ts"
import { roomIdOf } from "../../../protocol/RoomName.ts"
import type { RoomSummary } from "../../../protocol/Session.ts"
import * as Place from "../net/Place.ts"
import * as state from "../state.ts"
import { playerColors } from "../theme.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"
import { Halted } from "./Halted.tsx"
import { Face } from "./marks.tsx"
import { ReplayList } from "./ReplayList.tsx"
import { SavedMatches } from "./SavedMatches.tsx"

const nameMax = 16

/** The preferred colour if it is free, or else the first free one. */
const firstFree = (wanted: string | null, taken: ReadonlySet<string>): string =>
  wanted !== null && !taken.has(wanted)
    ? wanted
    : playerColors.find((color) => !taken.has(color)) ?? wanted ?? playerColors[0]!

const Colors = ({ color, choose, taken }: {
  readonly color: string
  readonly choose: (color: string) => void
  readonly taken: ReadonlySet<string>
}): JSX.Element => {
  const allTaken = playerColors.every((one) => taken.has(one))
  return (
    <fieldset className="colors">
      <legend>{words.lobby.color}</legend>
      <div className="swatches">
        {playerColors.map((one) => (
          <label
            key={one}
            className="swatch"
            title={taken.has(one) ? words.lobby.taken(words.lobby.colors[one]!) : words.lobby.colors[one]}
          >
            <input
              type="radio"
              name="color"
              value={one}
              checked={color === one}
              disabled={taken.has(one) && !allTaken}
              onChange={() => choose(one)}
              aria-label={words.lobby.colors[one]}
            />
            <Face color={one} asleep={taken.has(one) && !allTaken} />
          </label>
        ))}
      </div>
    </fieldset>
  )
}

/** The options for a new room. One without a default can be left to the host. */
const Options = ({ chosen, options, set }: {
  readonly options: RoomOptions
  readonly chosen: RoomOptions["defaults"]
  readonly set: (chosen: RoomOptions["defaults"]) => void
}): JSX.Element => (
  <div className="room-options">
    {options.choices.map(({ choices, label, option }) => (
      <label key={option}>
        <span>{label}</span>
        <select
          value={choices.findIndex(({ value }) => value === chosen[option])}
          onChange={(event) => {
            const { [option]: _before, ...others } = chosen
            const choice = choices[Number(event.currentTarget.value)]
            set(choice === undefined ? others : { ...others, [option]: choice.value })
          }}
        >
          {!(option in options.defaults) && <option value={-1}>{words.lobby.automatic}</option>}
          {choices.map((one, index) => <option key={one.label} value={index}>{one.label}</option>)}
        </select>
      </label>
    ))}
  </div>
)

const stages: { readonly [stage in Stage]?: string } = {
  starting: words.lobby.starting,
  countdown: words.lobby.starting,
  playing: words.lobby.playing,
  frozen: words.lobby.paused,
  resuming: words.lobby.playing
}

const Rooms = ({ choose, chosen, children, opened, rooms, setOpened }: {
  /** Extra fields for a new room. */
  readonly children: ReactNode
  readonly rooms: ReadonlyArray<RoomSummary>
  readonly chosen: string | null
  readonly choose: (room: string | null) => void
  readonly opened: string
  readonly setOpened: (name: string) => void
}): JSX.Element => {
  const id = useId()
  const isInvalid = opened.trim() !== "" && roomIdOf(opened) === null
  return (
    <fieldset className="rooms">
      <legend>{words.lobby.room}</legend>
      <div className="room-list">
        {rooms.map(({ players, room, seatsMax, stage }) => (
          <label key={room} className="room">
            <input type="radio" name="room" checked={chosen === room} onChange={() => choose(room)} />
            <span className="room-name">{room}</span>
            <span className="room-count">
              {stages[stage ?? "lobby"] ??
                (players >= seatsMax ? words.lobby.full : words.lobby.seats(players, seatsMax))}
            </span>
          </label>
        ))}
        <label className="room room-new">
          <input type="radio" name="room" checked={chosen === null} onChange={() => choose(null)} />
          <span className="room-name">{words.lobby.newRoom}</span>
        </label>
      </div>
      {chosen === null && (
        <div className="field-line">
          <label htmlFor={id} className="only-heard">{words.lobby.newRoomName}</label>
          <input
            id={id}
            value={opened}
            aria-invalid={isInvalid}
            placeholder={words.lobby.newRoomPlaceholder}
            autoComplete="off"
            autoFocus
            required
            onChange={(event) => setOpened(event.currentTarget.value)}
          />
          {isInvalid && <p className="refusal" role="alert">{words.lobby.newRoomInvalid}</p>}
          {children}
        </div>
      )}
    </fieldset>
  )
}

const JoinForm = (): JSX.Element => {
  const controller = useController()
  const cluster = useAtomValue(state.cluster)
  const node = useAtomValue(state.node)
  const goal = useAtomValue(state.goal)
  const presence = useAtomValue(state.presence)
  const banner = useAtomValue(state.banner)
  const players = useAtomValue(state.players)
  const remembered = useState(Place.profile)[0]
  const [typed, setName] = useState<string | null>(null)
  const name = typed ?? controller.session.tab?.name ?? remembered?.name ?? ""
  const [wanted, setWanted] = useState(remembered?.color ?? null)
  const [chosen, setChosen] = useState<string | null | undefined>(undefined)
  const [opened, setOpened] = useState("")
  const roomOptions = useAtomValue(state.roomOptions)
  const [options, setOptions] = useState<RoomOptions["defaults"]>({})
  const chosenOptions = roomOptions === null ? null : { ...roomOptions.defaults, ...options }
  const id = useId()
  const rooms = cluster?.rooms ?? []
  const room = chosen === undefined ? presence.room ?? rooms[0]?.room ?? "main" : chosen
  const taken = new Set(players.map(({ color }) => color))
  const color = firstFree(wanted, taken)
  const target = room ?? roomIdOf(opened)
  const ready = node !== null && target !== null

  // Until the player picks a room, the controller previews one as soon as it has the list.
  useEffect(() => {
    if (typeof chosen === "string") controller.preview(chosen as RoomId)
  }, [controller, chosen])

  const title = node?.game ?? "…"
  const play = (event: FormEvent): void => {
    event.preventDefault()
    const plain = nameOf(name, nameMax)
    if (ready && plain !== "") {
      controller.join(target as RoomId, { name: plain, color }, room === null ? chosenOptions : null)
    }
  }
  return (
    <form className="card" onSubmit={play} aria-labelledby={`${id}-title`}>
      <div className="card-half">
        <div className="card-head">
          <h1 id={`${id}-title`} style={{ "--letters": title.length } as CSSProperties}>{title}</h1>
          <p className={goal === null ? "goal-to-come" : ""}>
            {goal ?? ""} {cluster?.log == null ? words.page.outlives : words.page.outlivesWithThree}
          </p>
        </div>
        {presence.refusal !== null && <p className="refusal" role="alert">{presence.refusal}</p>}
        <SavedMatches />
        {banner?.kind === "wait" && <p className="refusal" role="status">{banner.title}</p>}
        <div className="field-line">
          <label htmlFor={id}>{words.lobby.name}</label>
          <input
            id={id}
            value={name}
            maxLength={nameMax}
            placeholder={words.lobby.namePlaceholder}
            autoComplete="nickname"
            autoCapitalize="words"
            spellCheck={false}
            autoFocus={matchMedia("(hover: hover)").matches}
            required
            onChange={(event) => setName(event.currentTarget.value)}
          />
        </div>
      </div>
      <div className="card-half">
        <Colors color={color} choose={setWanted} taken={taken} />
        <Rooms rooms={rooms} chosen={room} choose={setChosen} opened={opened} setOpened={setOpened}>
          {roomOptions !== null && chosenOptions !== null && (
            <Options
              options={roomOptions}
              chosen={chosenOptions}
              set={setOptions}
            />
          )}
        </Rooms>
        <div className="card-actions">
          <button className="primary" disabled={!ready}>
            {node === null ? words.page.connecting : words.lobby.play}
          </button>
          <button
            type="button"
            className="secondary"
            disabled={!ready}
            onClick={() => controller.watch(target as RoomId)}
          >
            {words.lobby.watch}
          </button>
        </div>
        <ReplayList />
      </div>
    </form>
  )
}

const Elsewhere = (): JSX.Element => {
  const controller = useController()
  return (
    <section className="card halt" role="alertdialog" aria-labelledby="elsewhere-title">
      <div className="card-head">
        <h1 id="elsewhere-title">{words.lobby.elsewhere}</h1>
        <p>{words.lobby.elsewhereBecause}</p>
      </div>
      <div className="card-actions">
        <button type="button" className="primary" autoFocus onClick={() => controller.playHere()}>
          {words.lobby.playHere}
        </button>
        <button type="button" className="secondary" onClick={() => controller.takeOther()}>
          {words.lobby.takeOther}
        </button>
      </div>
    </section>
  )
}

/** The overlay that shows the join form, or the reason why play is blocked. */
export const Lobby = (): JSX.Element => {
  const { stance } = useAtomValue(state.presence)
  const halt = useAtomValue(state.halt)
  return (
    <div className="lobby">
      {halt !== null && <Halted halt={halt} />}
      {/* Hidden rather than unmounted, to keep what the player has typed. */}
      <div className="lobby-card" hidden={halt !== null}>
        {stance === "elsewhere" ? <Elsewhere /> : stance === "lobby" ? <JoinForm /> : null}
      </div>
    </div>
  )
}
