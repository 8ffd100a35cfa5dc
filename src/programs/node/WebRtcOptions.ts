/** How `play` and `serve` join a game that is played in browser tabs. */
import type { Command } from "@effect/cli"
import { Effect } from "effect"
import type { Servers } from "../../browser/webrtc/Driver.ts"
import { listenMsAfter, tabSettings } from "../../core/tab/Settings.ts"
import { warningOf } from "../../core/tab/SiteFile.ts"
import type * as LanNode from "../../layers/node/LanNode.ts"
import { ClusterConfig, type Timeouts } from "../../services/node/ClusterConfig.ts"
import type { Chosen } from "../rules/OwnGame.ts"
import * as BuiltInGames from "./BuiltInGames.ts"
import * as IceOptions from "./IceOptions.ts"
import type { Joining } from "./Invitations.ts"
import * as LinkedSite from "./LinkedSite.ts"
import { StartError } from "./NodeProgram.ts"

export const all = {
  relay: IceOptions.relay(
    "also links over WebRTC, to the tabs and nodes that meet at this relay (default: the relays of the link's page)"
  ),
  ...IceOptions.all
}
type Given = Command.Command.ParseConfig<typeof all> & {
  readonly join: Joining | undefined
  readonly peer?: ReadonlyArray<string>
}

export interface Site extends Servers {
  /** The name of the page's game; undefined if the page was not read. */
  readonly game?: string | undefined
  readonly timeouts: Partial<Timeouts>
}

const fetchTimeoutMs = 10_000

const fetchSite = Effect.fnUntraced(function*(link: string) {
  const { folder, ...site } = yield* Effect.mapError(
    LinkedSite.read(link, fetchTimeoutMs),
    ({ problem }) => new StartError({ detail: `${problem} Check the link, or name the game's relay with --relay.` })
  )
  const warning = warningOf(site)
  if (warning !== null) yield* Effect.logWarning(warning)
  if (site.relays.length > 0) return site
  return yield* new StartError({
    detail: `${folder} names no relay, so only tabs of one browser can play. `
      + "Build it with --relay, or serve it with \"hostless meet\"."
  })
})

/** `--stun` replaces only the page's STUN servers, and `--turn` only its TURN servers. */
export const withFlags = <A extends Servers>(
  site: A,
  { stun, turn }: IceOptions.Given,
  flags: Omit<Servers, "relays">
): A => {
  const isKept = (url: string): boolean => (/^stun/i.test(url) ? stun : turn).length === 0
  const kept = (site.iceServers ?? []).map((server) => ({ ...server, urls: [server.urls].flat().filter(isKept) }))
  return { ...site, ...flags, iceServers: [...flags.iceServers ?? [], ...kept.filter(({ urls }) => urls.length > 0)] }
}

/** The servers to use, or null without WebRTC. With `--relay`, the link's page is not contacted. */
export const siteOf = Effect.fnUntraced(function*(given: Given) {
  const { join, relay, stun, turn } = given
  const flags = yield* IceOptions.serversOf(given)
  if (flags.relayOnly && (given.peer?.length ?? 0) > 0) {
    return yield* new StartError({ detail: "--relay-only opens no direct links. Remove --peer." })
  }
  const site: Site | null = relay.length > 0
    ? { relays: relay, timeouts: {} }
    : join?.link === undefined
    ? null
    : yield* fetchSite(join.link)
  if (Object.keys(flags).length === 0) return site
  if (site === null) {
    const flag = stun.length > 0
      ? "stun"
      : turn.length > 0
      ? "turn"
      : flags.relayOnly
      ? "relay-only"
      : "turn-credentials"
    return yield* new StartError({ detail: `--${flag} needs --relay, or a link for --join.` })
  }
  return withFlags(site, given, flags)
})

/** The page's game, if the user has named none. Fails if the two differ. */
export const gameOf = (site: Site | null, named: Chosen | null): Effect.Effect<Chosen | null, StartError> => {
  if (site?.game === undefined || site.game === named?.game.name) return Effect.succeed(named)
  if (named === null && BuiltInGames.isName(site.game)) {
    return Effect.map(BuiltInGames.load(site.game), (game) => ({ game }))
  }
  const game = JSON.stringify(String(site.game).slice(0, 60))
  return new StartError({
    detail: named === null
      ? `The link is for ${game}, which is not built in. Give the game's file as well.`
      : `The link is for ${game}, not "${named.game.name}".`
  })
}

export const clusterOf = (site: Site | null, given: string): string =>
  site !== null && given === ClusterConfig.defaults.cluster ? tabSettings.cluster : given

/** Adds WebRTC and the settings that tabs use. */
export const applied = <A extends LanNode.Options>(site: Site | null, options: A): Effect.Effect<A, StartError> => {
  if (site === null) return Effect.succeed(options)
  if (options.invitation === undefined) {
    return new StartError({ detail: "--relay needs a private cluster. Add --join or --private." })
  }
  const timeouts = {
    seatKeptMs: tabSettings.seatKeptMs,
    ...(options.dataDir !== undefined && { listenMs: listenMsAfter.last }),
    ...site.timeouts,
    ...options.timeouts
  }
  return Effect.succeed({ ...options, webrtc: site, preempt: tabSettings.preempt, timeouts })
}
