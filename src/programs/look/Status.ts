/**
 * `hostless status`: the cluster as one node sees it.
 */
import { Command, Options } from "@effect/cli"
import { Config, Console, Effect, Option } from "effect"
import * as Advice from "../../core/diagnosis/Advice.ts"
import { english } from "../../core/diagnosis/English.ts"
import { paragraphOf, routeText } from "../../core/diagnosis/Explain.ts"
import * as RulesId from "../../core/host/RulesId.ts"
import { readable } from "../../protocol/Ids.ts"
import type { PeerStatus, ReignStatus, Status } from "../../protocol/Status.ts"
import { slowness } from "../../showcase/page/play/Slowness.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import { asIs, type Ink, ofOutput } from "../cli/Ink.ts"
import * as Table from "../cli/Table.ts"
import * as NodePage from "../node/NodePage.ts"
import * as OperatorToken from "../node/OperatorToken.ts"
import * as RunningNodes from "../node/RunningNodes.ts"

const none = "–"

/** Groups digits in threes, regardless of locale. */
const count = (value: number): string => String(value).replace(/\B(?=(\d{3})+$)/g, " ")

const ms = (value: number | null): string =>
  value === null ? none : value < 10 ? `${value.toFixed(1)} ms` : `${count(Math.round(value))} ms`

/** 0.4 s, 12 s, 3 min 5 s, 2 h 10 min. */
const span = (milliseconds: number): string => {
  const seconds = milliseconds / 1000
  if (seconds < 10) return `${seconds.toFixed(1)} s`
  if (seconds < 60) return `${Math.floor(seconds)} s`
  const minutes = Math.floor(seconds / 60)
  if (minutes < 60) return `${minutes} min ${Math.floor(seconds % 60)} s`
  return `${count(Math.floor(minutes / 60))} h ${minutes % 60} min`
}

type Node = Omit<PeerStatus, "state"> & { readonly state: PeerStatus["state"] | "self" }

const isRival = ({ conflicts = [], voters }: Status, { name, peerId }: Node): boolean =>
  conflicts.some(({ servers }) => servers.includes(name)) && !voters?.members.some(({ id }) => id === peerId)

const states: Readonly<Record<Node["state"], string>> = {
  self: "this node",
  up: "up",
  suspect: "silent",
  stalled: "stalled",
  waiting: "waiting for a host",
  down: "gone"
}

const nodes = (status: Status, ink: Ink): ReadonlyArray<string> => {
  const { behind, name, peerId } = status
  const self: Node = { peerId, name, address: "", state: "self", behind, rttMs: null, via: null }
  const all: ReadonlyArray<Node> = [self, ...status.peers].sort((a, b) => a.peerId < b.peerId ? 1 : -1)
  const hosts = (node: Node) => node.peerId === status.host
  const routeOf = (node: Node): string => {
    const route = status.routes?.peers.find((peer) => peer.peerId === node.peerId)?.route
    return route ? routeText(route, null, english) : none
  }
  return Table.format<Node>(
    [
      { title: "node", cell: (node) => node.name, ink: () => ink.bold },
      {
        title: "role",
        cell: (node) =>
          hosts(node) ? "host" : node.state === "self" ? status.role : node.state === "up" ? "peer" : none,
        ink: (node) => hosts(node) ? ink.good : node.state === "self" && status.role !== "peer" ? ink.odd : asIs
      },
      { title: "address", cell: (node) => node.address === "" ? none : node.address },
      {
        title: "state",
        cell: (node) =>
          (isRival(status, node) ? "in another cluster" : states[node.state]) +
          (node.behind === null ? "" : `, ${count(node.behind)} events behind`)
          + (node.via === null ? "" : `, through ${nameOf(status)(node.via)}`),
        ink: (node) =>
          node.state === "up" ? ink.good : node.state === "self" ? asIs : node.state === "down" ? ink.bad : ink.odd
      },
      ...status.routes === undefined ? [] : [{ title: "route", cell: routeOf }],
      { title: "round trip", cell: (node) => ms(node.rttMs), align: "right" },
      { title: "id", cell: (node) => node.peerId, ink: () => ink.quiet }
    ],
    all,
    ink
  )
}

const nameOf = (status: Status) => (peerId: string): string =>
  peerId === status.peerId
    ? status.name
    : status.peers.find((peer) => peer.peerId === peerId)?.name ?? peerId.slice(0, 8)

type Player = NonNullable<Status["unscoredPlayers"]>[number] & { readonly score?: number; readonly gamesWon?: number }

const playersOf = ({ players, unscoredPlayers = [] }: Status): ReadonlyArray<Player> => [...players, ...unscoredPlayers]

const players = (status: Status, ink: Ink): ReadonlyArray<string> => {
  const name = nameOf(status)
  const sorted = playersOf(status).toSorted((a, b) =>
    a.room < b.room
      ? -1
      : a.room > b.room
      ? 1
      : (b.gamesWon ?? 0) - (a.gamesWon ?? 0) || (b.score ?? 0) - (a.score ?? 0) || a.seat - b.seat
  )
  const columns: ReadonlyArray<Table.Column<Player>> = [
    { title: "player", cell: (player) => player.name, ink: (player) => player.away ? ink.quiet : ink.bold },
    { title: "score", cell: ({ score }) => score === undefined ? "?" : count(score), align: "right" },
    { title: "won", cell: ({ gamesWon }) => gamesWon === undefined ? "?" : count(gamesWon), align: "right" },
    { title: "node", cell: (player) => name(player.node) },
    { title: "", cell: (player) => player.away ? "away" : "", ink: () => ink.odd }
  ]
  const room = { title: "room", cell: (player: Player) => player.room }
  return Table.format(status.rooms.length > 1 ? [room, ...columns] : columns, sorted, ink)
}

type RoomLine = Status["rooms"][number]

const suspendedRooms = ({ rooms }: Status): ReadonlyArray<string> =>
  rooms.flatMap(({ room, suspended }) =>
    suspended === undefined
      ? []
      : `Room ${room} is suspended, because ${
        suspended.rule === "migrations" ? "the new rules cannot take its state" : `${suspended.rule} failed`
      }. See the log, and deploy a fix.`
  )

const rooms = (status: Status, ink: Ink): ReadonlyArray<string> => {
  const behind = ({ lag }: RoomLine): number => Math.max(0, ...Object.values(lag))
  return Table.format<RoomLine>(
    [
      { title: "room", cell: ({ room }) => room, ink: () => ink.bold },
      { title: "state", cell: ({ state, suspended }) => suspended === undefined ? state : "suspended" },
      { title: "seats", cell: ({ seats }) => count(seats), align: "right" },
      { title: "clock", cell: ({ clock }) => count(clock), align: "right" },
      { title: "events behind", cell: (room) => status.role === "host" ? count(behind(room)) : none, align: "right" }
    ],
    status.rooms,
    ink
  )
}

/** How many of the latest epochs are shown. The JSON has all of them. */
const reignsShown = 10

const reigns = (status: Status, ink: Ink): ReadonlyArray<string> => {
  const name = nameOf(status)
  return Table.format<ReignStatus>(
    [
      { title: "epoch", cell: (reign) => String(reign.epoch), align: "right" },
      {
        title: "host",
        cell: (reign) => name(reign.host),
        ink: (reign) => reign.epoch === status.epoch ? ink.good : asIs
      },
      { title: "cause", cell: (reign) => reign.cause },
      { title: "failover time", cell: (reign) => ms(reign.interregnumMs), align: "right" }
    ],
    status.reigns.slice(-reignsShown).reverse(),
    ink
  )
}

const counterTexts: { readonly [name in keyof Status["counters"]]: string } = {
  framesIn: "frames in",
  framesOut: "frames out",
  framesRejected: "rejected",
  framesFenced: "from older epochs",
  inputsApplied: "inputs applied",
  inputsDuplicate: "duplicate inputs",
  eventsResent: "events resent",
  snapshotsSent: "snapshots sent",
  inputsDisputed: "disputed",
  regressions: "regressions",
  lossesTold: "undone after a split"
}

/** Counters that stay at 0 unless a guarantee is broken. */
const promises: ReadonlySet<string> = new Set(["inputsDisputed", "regressions"])

const counters = (status: Status, ink: Ink): string => {
  const names = Object.keys(counterTexts) as ReadonlyArray<keyof Status["counters"]>
  return `  ${
    names.map((name) => {
      const text = `${counterTexts[name]} ${count(status.counters[name])}`
      return promises.has(name) && status.counters[name] > 0 ? ink.bad(text) : text
    }).join(ink.quiet(" · "))
  }`
}

const otherProtocols = (status: Status, ink: Ink): ReadonlyArray<string> =>
  status.otherProtocols.map((node) => ink.odd(Advice.ofOtherProtocol(node)))

const otherRules = ({ rules }: Status, ink: Ink): ReadonlyArray<string> =>
  rules?.inForce == null || RulesId.isSame(rules.own, rules.inForce) ? [] : [ink.odd(readable(
    `the rooms run ${RulesId.describe(rules.inForce)}; this node has ${
      RulesId.describe(rules.own)
    }, and only stores them`
  ))]

const seat = (many: number): string => many === 1 ? "1 player" : `${many} players`

/** The state of this node's link to a runner. */
const linkTo = (status: Status, runner: string): string => {
  if (runner === status.peerId) return states.self
  const peer = status.peers.find(({ peerId }) => peerId === runner)
  if (peer === undefined) return "down"
  return states[peer.state] + (peer.via === null ? "" : `, through ${nameOf(status)(peer.via)}`)
}

const margin = (survives: number, ink: Ink): string =>
  survives === 0
    ? ink.odd("the cluster survives no further failure")
    : ink.good(`the cluster survives ${survives} more ${survives === 1 ? "failure" : "failures"}`)

/** Any one runner can host every room. */
const spare = (
  status: Status,
  runners: NonNullable<Status["sharding"]>["runners"],
  ink: Ink
): ReadonlyArray<string> => {
  const up = runners.filter(({ peerId }) => !/^(?:down|silent)/.test(linkTo(status, peerId))).length
  return up === 0 ? [] : ["", `${up} of ${runners.length} runners up; while the storage works, ${margin(up - 1, ink)}`]
}

/** The status of a runner or gateway. */
const sharded = (
  status: Status,
  { isReady, notReady, runners }: NonNullable<Status["sharding"]>,
  ink: Ink
): ReadonlyArray<string> => [
  `${ink.bold(status.game)} in cluster ${ink.bold(status.cluster)}: ${status.name} is ${
    isReady ? ink.good("ready") : ink.odd(notReady === undefined ? "not ready" : `not ready: ${readable(notReady)}`)
  }`,
  ink.quiet(
    `rooms here: ${status.rooms.length}, with ${seat(playersOf(status).length)}; up for ${span(status.uptimeMs)}`
  ),
  ...suspendedRooms(status),
  ...(status.waitsFor === null ? [] : [ink.odd(`waiting: ${readable(status.waitsFor)}`)]),
  ...(status.closedRooms === undefined ? [] : [ink.odd(readable(status.closedRooms))]),
  ...otherProtocols(status, ink),
  "",
  ...Table.format<typeof runners[number]>(
    [
      { title: "runner", cell: ({ isDraining, name }) => isDraining ? `${name} (draining)` : name },
      { title: "state", cell: ({ peerId }) => linkTo(status, peerId) },
      { title: "version", cell: ({ group }) => readable(group) },
      { title: "shards", cell: ({ owns }) => count(owns), align: "right" },
      { title: "standby for", cell: ({ standsBy }) => count(standsBy), align: "right" }
    ],
    runners,
    ink
  ),
  ...spare(status, runners, ink)
]

/** Formats a node's status for a terminal. The whole status, without a trailing newline. */
export const formatStatus = (status: Status, ink: Ink): string => {
  if (status.sharding !== undefined) return sharded(status, status.sharding, ink).join("\n")
  const host = status.host === null
    ? ink.odd("no host, election in progress")
    : `${ink.good(nameOf(status)(status.host))} is the host${status.host === status.peerId ? " (this node)" : ""}`
  const epoch = status.epoch === null ? "" : `, epoch ${status.epoch}`
  const { by, term, voters } = status.election
  const election = by === "bully"
    ? ""
    : term === null
    ? ", elected by Raft"
    : `, elected by Raft: term ${term}, ${voters.length} voters`
  const first = status.firstViewMs === null ? "no view yet" : `first view after ${span(status.firstViewMs)}`
  const section = (title: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
    lines.length === 0 ? [] : ["", ink.bold(title), ...lines]
  return [
    `${ink.bold(status.game)} in cluster ${ink.bold(status.cluster)}: ${host}${epoch}${election}`,
    ink.quiet(
      `clock ${count(status.clock)} (${span(status.clock * 1000 / status.tickRate)} of play), event ${
        count(status.seq)
      }, `
        + `${seat(playersOf(status).length)}; up for ${span(status.uptimeMs)}, ${first}`
    ),
    ...otherRules(status, ink),
    ...(status.waitsFor === null ? [] : [ink.odd(`waiting for ${status.waitsFor}`)]),
    ...(status.closedRooms === undefined ? [] : [ink.odd(readable(status.closedRooms))]),
    ...(status.missing.length === 0 ? [] : [ink.quiet("if they are permanently gone, run \"hostless recover\"")]),
    ...(status.voters?.conflict === undefined ? [] : [ink.bad(`conflict: ${readable(status.voters.conflict)}`)]),
    ...(status.diagnoses ?? []).map((one) => ink.odd(`${paragraphOf(one, english)} (${readable(one.code)})`)),
    ...status.unanswered.map((one) => ink.odd(Advice.ofUnanswered(one))),
    ...otherProtocols(status, ink),
    ...(status.trouble === undefined ? [] : [ink.odd(readable(status.trouble.detail))]),
    ...(status.tooSlow.length === 0 ? [] : [ink.odd(slowness(status.tooSlow))]),
    ...(status.copying !== undefined
      ? [
        ink.odd(
          `copying sleeping rooms: ${count(status.copying.copied)} copied` +
            (status.copying.left === null ? "" : `, ${count(status.copying.left)} left`)
        )
      ]
      : status.behind === null
      ? []
      : [ink.odd(`stalled: the host is reachable, but ${count(status.behind)} of its events have not arrived`)]),
    ...section("Nodes", nodes(status, ink)),
    ...section("Rooms", [...status.rooms.length > 1 ? rooms(status, ink) : [], ...suspendedRooms(status)]),
    ...section("Players", players(status, ink)),
    ...section(
      status.reigns.length > reignsShown ? `Epochs (latest ${reignsShown} of ${status.reigns.length})` : "Epochs",
      reigns(status, ink)
    ),
    ...section("Counters", [counters(status, ink)])
  ].join("\n")
}

const configuredPort: Effect.Effect<number | undefined> = Effect.orElseSucceed(
  Config.orElse(Config.port("GAME_HTTP_PORT"), () => Config.port("PORT")),
  () => undefined
)

const options = {
  url: NodePage.urlOption,
  ...OperatorToken.options,
  json: Options.boolean("json").pipe(Options.withDescription("prints the same JSON as GET /api/status")),
  alive: Options.boolean("alive").pipe(
    Options.withDescription("only checks GET /alive, which needs no secret; for a container's health check")
  )
}

export const command = Command.make(
  "status",
  options,
  ({ alive, json, operatorToken, url }) =>
    Effect.gen(function*() {
      if (alive) return yield* NodePage.alive(Option.getOrUndefined(url), yield* configuredPort)
      const status = yield* NodePage.status(Option.getOrUndefined(url))
      yield* Console.log(json ? JSON.stringify(status, null, 2) : formatStatus(status, ofOutput()))
      const [, ...others] = Option.isSome(url) ? [] : yield* RunningNodes.all
      if (others.length > 0) {
        yield* Console.error(
          `\nYou have other nodes on this machine. Choose one with --url: ${
            others.map((page) => new URL(page).origin).join(", ")
          }.`
        )
      }
    }).pipe(OperatorToken.using({ operatorToken }), Effect.catchTag("NodePageError", ExitCode.complain))
).pipe(Command.withDescription("Shows the cluster as one node sees it."))
