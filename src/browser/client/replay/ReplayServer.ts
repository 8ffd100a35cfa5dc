/** Asks a server for replays, over a connection that enters no room. */
import type { ReplayAnswer, ReplayInfo, ReplayQuery } from "../../../protocol/MatchReplay.ts"
import { type Clock, sleep } from "../../webrtc/Clock.ts"
import { ClientError } from "../ClientError.ts"
import type { ConnectedRoom } from "../ConnectedRoom.ts"
import type { ConnectOptions } from "../ConnectOptions.ts"
import { reach } from "../reach.ts"
import { keptPasses } from "../ReplayPasses.ts"
import { invalid } from "../Seating.ts"
import { siteFolder } from "../tab/SiteFolder.ts"

type Query<Tag> = Omit<Extract<ReplayQuery, { readonly _tag: Tag }>, "passes"> & { readonly _tag: Tag }

/** A node drops the requests of a client that exceeds ten a second, after a burst of twenty. */
const askEveryMs = 125
const burst = 8

export class ReplayServer {
  private last: Promise<unknown> = Promise.resolve()
  private allowedAtMs = -Infinity

  constructor(readonly room: ConnectedRoom, private readonly options: ConnectOptions, private readonly clock: Clock) {}

  /** Requests go one at a time. Each waits for as long as the connection takes to come back. */
  ask<Tag extends ReplayQuery["_tag"]>(query: Query<Tag>): Promise<Extract<ReplayAnswer, { readonly _tag: Tag }>> {
    const { clock, options, room } = this
    const asked = this.last.then(async () => {
      this.allowedAtMs = Math.max(this.allowedAtMs, clock.nowMs() - burst * askEveryMs) + askEveryMs
      if (this.allowedAtMs > clock.nowMs()) await sleep(clock, this.allowedAtMs - clock.nowMs())
      room.checkOpen()
      const sent = { ...query, passes: keptPasses(options.storage) } as ReplayQuery
      const { replay } = await room.finder.find({ _tag: "replay", query: sent })
      if (replay._tag === "refused") throw new ClientError(replay.reason, replay.detail)
      return replay as Extract<ReplayAnswer, { readonly _tag: Tag }>
    })
    this.last = asked.catch(() => {})
    return asked
  }
}

export const withServer = <A>(
  options: ConnectOptions,
  clock: Clock,
  use: (server: ReplayServer) => Promise<A>
): Promise<A> => {
  if (options.url === undefined && options.transport === undefined && siteFolder() !== null) {
    invalid("Replays need a server, but this game runs between tabs.")
  }
  return reach(
    { ...options, roomList: false },
    null,
    clock,
    (room) => use(new ReplayServer(room, options, clock)),
    "replay"
  )
}

export const durationMsOf = ({ firstTick, lastTick, tickRate }: ReplayInfo): number =>
  Math.ceil((lastTick - firstTick) * 1_000 / tickRate)

export const isReplayId = (id: unknown): id is string => typeof id === "string" && /^[0-9a-f]{32}$/.test(id)
