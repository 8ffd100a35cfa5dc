/**
 * `hostless bench failover --shape cluster`: how long thin clients go without a view when the leading server is killed.
 * Clients of the killed server are reported separately.
 */
import { Duration, Effect, Layer, Random, type Scope, Stream } from "effect"
import type { AnyGame } from "../../../games/Game.ts"
import * as BotsPlaying from "../../../layers/clients/BotsPlaying.ts"
import * as GameClientRemote from "../../../layers/clients/GameClientRemote.ts"
import * as ServerListUdp from "../../../layers/network/discovery/ServerListUdp.ts"
import type { PeerId, Profile, RoomId } from "../../../protocol/Ids.ts"
import { type PlayerKey, playerKeyOf } from "../../../protocol/Invitation.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { games } from "../../../showcase/games/BuiltIn.ts"
import { Pong } from "../../../showcase/games/pong/Pong.ts"
import type { PongView } from "../../../showcase/games/pong/Schemas.ts"
import * as Figures from "../../cli/Figures.ts"
import type { Chosen } from "../../rules/OwnGame.ts"
import * as BenchCluster from "./BenchCluster.ts"
import * as NodeProcess from "./NodeProcess.ts"
import type * as Transport from "./Transport.ts"

interface ThinPlayer {
  readonly name: string
  readonly newest: () => RoomView | null
  readonly viewedAtMs: () => number
  /** The node that serves it according to the newest view, or null. */
  readonly node: () => PeerId | null
  /** Starts measuring the longest gap between views. */
  readonly measure: () => void
  /** The longest gap since `measure`, in milliseconds. */
  readonly longestGapMs: () => number
  /** The number of views whose clock went backwards. */
  readonly setbacks: () => number
  readonly disputed: Effect.Effect<number>
}

interface PlayerOptions {
  /** Needed only for a game that is not built in. */
  readonly game?: AnyGame
  readonly name: string
  readonly room: RoomId
  readonly address: string
  readonly cluster: string
  readonly discoveryPort: number
  readonly playerKey?: PlayerKey | undefined
}

/** A bot on a thin client in this process. It records when its views arrive. Plays until the scope closes. */
export const startPlayer = Effect.fnUntraced(
  function*(options: PlayerOptions): Effect.fn.Return<ThinPlayer, never, Scope.Scope> {
    const { address, cluster, discoveryPort, game, name, playerKey, room } = options
    const context = yield* Layer.build(
      GameClientRemote.layer({ address, playerKey, games: game === undefined ? games : { [game.name]: game } }).pipe(
        Layer.provide(ServerListUdp.layer({ address, cluster, port: discoveryPort, playerKey })),
        Layer.orDie
      )
    )
    const client = yield* Effect.provide(GameClient, context)
    let view: RoomView | null = null
    let viewedAtMs = performance.now()
    let longestMs = 0
    let setbacks = 0
    yield* Effect.forkScoped(Stream.runForEach(client.watch(room), (shown) =>
      Effect.sync(() => {
        const nowMs = performance.now()
        longestMs = Math.max(longestMs, nowMs - viewedAtMs)
        viewedAtMs = nowMs
        if (view !== null && shown.view.clock < view.clock) setbacks += 1
        view = shown.view
      })))
    const profile: Profile = { name, color: "#4a63d8" }
    yield* Effect.forkScoped(Effect.provide(BotsPlaying.play({ room, profile }), context))
    return {
      name,
      newest: () => view,
      viewedAtMs: () => viewedAtMs,
      node: () => Object.values(view?.seats ?? {}).find((seat) => seat.profile.name === name)?.node ?? null,
      measure: () => {
        longestMs = 0
      },
      longestGapMs: () => Math.max(longestMs, performance.now() - viewedAtMs),
      setbacks: () => setbacks,
      disputed: client.disputed
    }
  }
)

const roomsPerServer = 2
/** Longer than any client goes without a view. */
const lookMs = 2_500

const scoresOf = (view: RoomView): PongView["scores"] => (view.game as PongView).scores

const isPlaying = (view: RoomView | null): boolean => view !== null && (view.match?.stage ?? "playing") === "playing"

/** The points that disappeared between two views of the same match. */
const lostPoints = (before: RoomView, after: RoomView): number => {
  if (before.match?.round !== after.match?.round) return 0
  const now = scoresOf(after)
  return Object.entries(scoresOf(before)).reduce((sum, [seat, score]) => sum + Math.max(0, score - (now[seat] ?? 0)), 0)
}

export const run = Effect.fnUntraced(
  function*(servers: number, kills: number, { env, name }: Transport.Linked, { file, game }: Chosen = { game: Pong }) {
    const election = game.ordering === "committed" ? "raft" : "bully"
    const command = ["serve", "--game", file ?? game.name, "--election", election, ...file ? BenchCluster.invited : []]
    const { max, min } = game.match?.players(game.match.defaults) ?? game.seats
    const perRoom = Math.min(Math.max(min, 2), max)
    const ground = yield* BenchCluster.loopback
    const hasBroker = env["GAME_TRANSPORT"]?.includes("://") === true
    const peers = Array.from({ length: servers }, (_, index) => hasBroker ? `node-${index + 1}` : ground.address(index))
    const more = (index: number, directory: string): ReadonlyArray<string> =>
      file === undefined || election === "bully"
        ? []
        : ["--name", `node-${index + 1}`, "--data-dir", `${directory}/${index}`, "--peer", peers.join()]
    const cluster = yield* BenchCluster.make(servers, { command, env, ground, more, isSettled: () => true })
    yield* cluster.settle
    const players = yield* Effect.forEach(
      Array.from({ length: servers * roomsPerServer * perRoom }, (_, i) => i),
      (i) =>
        startPlayer({
          game,
          name: `player ${i + 1}`,
          room: `bench-${Math.floor(i / perRoom)}` as RoomId,
          address: cluster.ground.address(200 + i % 50),
          cluster: cluster.cluster,
          discoveryPort: cluster.discoveryPort,
          playerKey: file === undefined ? undefined : playerKeyOf(BenchCluster.invitation)
        }),
      { concurrency: "unbounded" }
    )
    const playing = NodeProcess.until(
      Effect.sync(() =>
        players.every((player) =>
            performance.now() - player.viewedAtMs() < Math.max(200, 2_000 / game.tickRate) && isPlaying(player.newest())
          )
          ? true
          : null
      ),
      "all matches to start",
      { timeoutMs: 60_000 }
    )

    const served: Array<number> = []
    const others: Array<number> = []
    let pointsLost = 0
    for (let round = 0; round < kills; round++) {
      const now = yield* cluster.settle
      yield* playing
      const slots = cluster.nodes()
      const leader = slots.find((_, i) => now[i]!.role === "host")!
      const { peerId } = now[slots.indexOf(leader)]!
      yield* Effect.sleep(Duration.millis(yield* Random.nextIntBetween(0, 100)))
      const before = players.map((player) => ({ player, node: player.node(), view: player.newest()! }))
      for (const { player } of before) player.measure()
      leader.child.kill("SIGKILL")
      yield* Effect.sleep(Duration.millis(lookMs))
      for (const { node, player, view } of before) {
        ;(node === peerId ? served : others).push(player.longestGapMs())
        // In other games, a score may fall by the rules.
        if (game === Pong) pointsLost += lostPoints(view, player.newest()!)
      }
      Figures.progress(
        round + 1,
        kills,
        `without a view p50: ${Figures.distribution(others).p50 ?? "–"} ms, on the killed server ${
          Figures.distribution(served).p50 ?? "–"
        } ms`
      )
      yield* cluster.replace(leader)
    }
    const end = yield* cluster.settle
    const disputed = yield* Effect.reduce(players, 0, (sum, player) => Effect.map(player.disputed, (n) => sum + n))
    return {
      shape: "cluster" as const,
      transport: name,
      servers,
      players: players.length,
      kills,
      withoutViewMs: { others: Figures.distribution(others), served: Figures.distribution(served) },
      setbacks: players.reduce((sum, player) => sum + player.setbacks(), 0),
      pointsLost,
      inputsDisputed: disputed + end.reduce((sum, { counters }) => sum + counters.inputsDisputed, 0),
      regressions: end.reduce((sum, { counters }) => sum + counters.regressions, 0)
    }
  }
)

export type Report = Effect.Effect.Success<ReturnType<typeof run>>

/** Whether nothing was lost, regardless of the timings. */
export const isSound = ({ inputsDisputed, pointsLost, regressions, setbacks }: Report): boolean =>
  inputsDisputed + pointsLost + regressions + setbacks === 0

export const describe = (report: Report): string => {
  const { others, served } = report.withoutViewMs
  return [
    `${report.servers} servers, ${report.players} thin clients, ${report.kills} leaders killed, linked by ${report.transport}`,
    "",
    Figures.table([
      Figures.titles("without a view (ms)"),
      Figures.row("players of other servers", others),
      Figures.row("players of the killed server", served)
    ]),
    "",
    `views whose clock went backwards: ${report.setbacks}; points lost: ${report.pointsLost}; inputs missing or duplicated: ${report.inputsDisputed}`
  ].join("\n")
}
