/** Before a match and after it. The TV has no seat, so it gets no controls. */
import { useLobby, useMatch, useMoves, useOptions, usePlayers, useSeat, useView } from "hostless/react"
import { avatars, avatarsOf, rules } from "../settings.ts"
import { Leaderboard } from "./Leaderboard.tsx"
import { Avatar, Podium, Remove } from "./Players.tsx"
import type { RoomProps } from "./props.ts"

const roundChoices = Array.from({ length: rules.roundsMax }, (_, index) => index + 1)

export const Lobby = ({ room }: RoomProps) => {
  const match = useMatch(room)!
  const players = usePlayers(room)
  const own = useSeat(room)
  const view = useView(room)
  const picks = avatarsOf(useLobby(room).avatars, players)
  const { error, moves } = useMoves(room)
  const isFirst = own !== null && own === players[0]?.seat
  const isOver = match.stage === "over"
  const { rounds } = useOptions(room)
  const present = players.filter(({ away }) => !away)
  const readyCount = present.filter(({ ready }) => ready).length
  const missing = rules.players.min - players.length
  const starters = present.filter(({ ready, self }) => ready || self).length
  const canStartEarly = isFirst && starters >= rules.players.min && starters < present.length
  return (
    <main className="lobby">
      {isOver && view
        ? <Podium room={room} view={view} />
        : <h2>{players.length === 0 ? "Grab your phones!" : "Who's playing?"}</h2>}
      {own !== null && (
        <button className={match.ready ? "" : "primary"} onClick={() => room.setReady(!match.ready)}>
          {match.ready ? "Not ready" : isOver ? "Play again" : "Ready"}
        </button>
      )}
      {canStartEarly && <button onClick={() => moves.start()}>Start now</button>}
      <p className="hint">
        {rounds === 1 ? "1 round" : `${rounds} rounds`} · {missing > 0
          ? `Waiting for ${missing} more ${missing === 1 ? "player" : "players"}`
          : `The ${isOver ? "next " : ""}game starts when everyone is ready (${readyCount} of ${present.length})`}
      </p>
      {own !== null && (
        <fieldset className="choices avatars">
          <legend>Your avatar</legend>
          {avatars.map(({ name }, avatar) => (
            <button
              key={name}
              aria-pressed={picks[own] === avatar}
              disabled={picks[own] !== avatar && Object.values(picks).includes(avatar)}
              onClick={() => moves.avatar(avatar)}
            >
              <Avatar avatar={avatar} />
            </button>
          ))}
        </fieldset>
      )}
      {isFirst && (
        <fieldset className="choices">
          <legend>Rounds</legend>
          {roundChoices.map((count) => (
            <button
              key={count}
              aria-pressed={count === rounds}
              onClick={() => moves.rounds(count)}
            >
              {count}
            </button>
          ))}
        </fieldset>
      )}
      {error && <p className="problem" role="alert">{error.message}</p>}
      <ul className="roster people">
        {players.map(({ away, name, ready, seat, self }) => (
          <li key={seat} data-away={away} data-done={ready} data-self={self}>
            <Avatar avatar={picks[seat]} />
            <span className="name">{name}{self && " (you)"}</span>
            <small>{away ? "Away" : ready ? "Ready!" : "Not ready"}</small>
            {isFirst && !self && <Remove room={room} name={name} seat={seat} />}
          </li>
        ))}
      </ul>
      <Leaderboard />
    </main>
  )
}
