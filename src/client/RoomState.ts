/** Derives the public values of a room from a client. */
import type { ReceivedView } from "../core/screen/Views.ts"
import type { Client } from "./Client.ts"
import type { ClientError } from "./ClientError.ts"
import type { ConnectionState, Match, Player, RoomState } from "./Room.ts"

/** Keeps the identity of small, plain values that have not changed. */
const stable = <A>(before: A | undefined, now: A): A => JSON.stringify(before) === JSON.stringify(now) ? before! : now

const playersOf = ({ view: { match, seats } }: ReceivedView, own: number | null): ReadonlyArray<Player> =>
  Object.entries(seats).map(([key, { away, profile: { bot = false, color, name } }]) => {
    const seat = Number(key)
    return {
      seat,
      name,
      color,
      away,
      bot,
      ready: match?.ready.some((one) => one === seat) ?? false,
      self: seat === own
    }
  })

const matchOf = ({ view: { clock, match } }: ReceivedView, { isReady, session }: Client): Match | null => {
  if (match === null) return null
  const { awaited, players, round, stage, until } = match
  const secondsLeft = until === null ? null : Math.max(0, Math.ceil((until - clock) / session.node!.tickRate))
  return { stage, round, players, awaited, secondsLeft, ready: isReady }
}

const statusOf = ({ cluster, link, session }: Client): ConnectionState["status"] => {
  if (link.standing._tag !== "open" || !session.isWelcome) return "reconnecting"
  if (cluster !== null && "servers" in cluster && cluster.servers === "unavailable") return "unavailable"
  return cluster?.host == null ? "waiting" : "connected"
}

/** `shown` is the latest view. It may be of the previous room, until the next one's first view arrives. */
export const stateOf = (
  before: RoomState | null,
  client: Client,
  shown: ReceivedView,
  { error, isClosed }: { readonly error: ClientError | null; readonly isClosed: boolean }
): RoomState => {
  const { cluster, pingMs, play, session } = client
  // A seat is announced before the first view that contains it.
  const seat = play.seat !== null && shown === play.shown && play.seat in shown.view.seats ? play.seat : null
  const rooms = (cluster?.rooms ?? []).map(({ options, players, room, seatsMax, stage }) => (
    { id: room as string, players, seatsMax, stage, options }
  ))
  return {
    id: shown.view.room,
    view: shown.view.game,
    privateView: seat === null ? null : shown.own?.privateView ?? null,
    seat,
    players: stable(before?.players, playersOf(shown, seat)),
    match: stable(before?.match, matchOf(shown, client)),
    rooms: stable(before?.rooms, rooms),
    connection: stable(before?.connection, {
      status: isClosed ? "closed" : statusOf(client),
      node: session.node?.name ?? null,
      host: cluster?.host?.name ?? null,
      epoch: shown.epoch,
      pingMs: pingMs === null ? null : Math.round(pingMs),
      error
    })
  }
}
