/** Avatars, the scoreboard and the podium. */
import { usePlayers, useResult, useSeat } from "hostless/react"
import { avatars } from "../settings.ts"
import type { MatchProps, RoomProps } from "./props.ts"

export const Avatar = ({ avatar }: { avatar: number }) => (
  <span className="avatar" style={{ "--color": avatars[avatar].color }} role="img" aria-label={avatars[avatar].name}>
    {avatars[avatar].emoji}
  </span>
)

export const Remove = ({ name, room, seat }: RoomProps & { name: string; seat: number }) => {
  // It fails only if that player has left meanwhile.
  const remove = () => confirm(`Remove ${name}?`) && room.moves.remove(seat).catch(() => {})
  return <button className="quiet" aria-label={`Remove ${name}`} onClick={remove}>✕</button>
}

export const Scores = ({ room, view: { drawer, players } }: MatchProps) => {
  const own = useSeat(room)
  const isFirst = usePlayers(room)[0]?.seat === own
  const all = Object.entries(players).map(([seat, player]) => ({ ...player, seat: Number(seat) }))
  return (
    <ol className="scores people">
      {all.sort((a, b) => b.score - a.score).map(({ avatar, gained, isAway, name, score, seat, wins }) => (
        <li key={seat} data-away={isAway} data-done={gained > 0 && seat !== drawer} data-self={seat === own}>
          <Avatar avatar={avatar} />
          <span className="name">
            {name} {seat === drawer && "✏️"} {wins > 0 && <small title="Games won">🏆 {wins}</small>}
          </span>
          {gained > 0 && <small className="gained">+{gained}</small>}
          <b>{score}</b>
          {isFirst && seat !== own && <Remove room={room} name={name} seat={seat} />}
        </li>
      ))}
    </ol>
  )
}

export const Podium = ({ room, view }: MatchProps) => {
  const { players, winners } = useResult(room)!
  const all = players.filter(({ exit }) => exit === null).sort((a, b) => a.place - b.place)
  const ownSeat = useSeat(room)
  const rest = all.filter(({ seat }, index) => index >= 3 && (index < 8 || seat === ownSeat))
  return (
    <section className="podium">
      <h2>
        {all.length < 2 ? "Everyone else has left" : winners.length === 1 ? `${all[0].name} wins!` : "It's a tie!"}
      </h2>
      <ol>
        {all.slice(0, 3).map(({ name, place, score, seat }) => (
          <li key={seat} data-place={place}>
            <Avatar avatar={view.players[seat]?.avatar ?? 0} />
            <span className="name">{name}</span>
            <b>{score}</b>
          </li>
        ))}
      </ol>
      <p>{rest.map(({ name, place, score }) => `${place}. ${name} (${score})`).join(" · ")}</p>
    </section>
  )
}
