/** Several clients send bursts of actions through stalls, reconnects and failovers. */
import { Context, Effect, Layer, Random, Runtime, type Scope } from "effect"
import type { AnyGame } from "../../../../src/games/Game.ts"
import * as VirtualClients from "../../../../src/layers/node/virtual/VirtualClients.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { type Cluster, eventually, inCluster } from "../../../matrix/effects.ts"
import { notebook, refusalOf, writing } from "./notebook.ts"
import { openTab, playerOf, type Tab } from "./tab.ts"

interface Sender {
  /** The key of its notes in the game. */
  readonly author: string
  readonly send: (note: number) => Effect.Effect<unknown>
  /** `[note, why it was not applied]`, in the order reported. */
  readonly results: Array<readonly [number, string | null]>
}

const ofTab = (tab: Tab, author: string): Sender => {
  const results: Sender["results"] = []
  tab.onSettled = ({ error, id }) => {
    const isShown = tab.notes[author]?.includes(id) === true
    results.push([id, error?.detail ?? (isShown ? null : "reported before a view showed it")])
  }
  return {
    author,
    results,
    send: (note) => Effect.sync(() => tab.put({ _tag: "action", id: note, action: writing(note) }))
  }
}

const thinClient = Effect.fnUntraced(function*({ running }: Cluster, game: AnyGame) {
  const options = { machine: peerIdOf(40), cluster: ClusterConfig.defaults.cluster, games: { [game.name]: game } }
  const client = Context.get(yield* Layer.build(VirtualClients.layer(running.servers.lan, options)), GameClient)
  const held = yield* client.take(mainRoom, playerOf(3))
  const results: Sender["results"] = []
  const record = (note: number, detail: string | null): void => {
    results.push([note, detail])
    results.sort(([a], [b]) => a - b)
  }
  // The virtual scheduler runs ready fibers in random order. `runFork` starts a fiber at once, so calls keep their order.
  const fork = Runtime.runFork(yield* Effect.runtime())
  const send = (note: number) =>
    Effect.sync(() =>
      fork(Effect.match(held.action!(writing(note)), {
        onSuccess: () => record(note, null),
        onFailure: ({ detail }) => record(note, detail)
      }))
    )
  return { author: `${held.seat}`, results, send } satisfies Sender
})

const difference = (actual: ReadonlyArray<unknown>, expected: ReadonlyArray<unknown>): string | null => {
  for (let at = 0; at < Math.max(actual.length, expected.length); at++) {
    const [found, wanted] = [JSON.stringify(actual[at]), JSON.stringify(expected[at])]
    if (found !== wanted) return `${found} instead of ${wanted} at position ${at}`
  }
  return null
}

/** Returns the first broken guarantee, or null. `another` adds a sender once the tabs are in the room. */
export const sendBursts = Effect.fnUntraced(function*(
  cluster: { readonly dial: Cluster["dial"]; readonly failover: Effect.Effect<unknown> },
  failovers: number,
  burst: number,
  another?: Effect.Effect<Sender, unknown, Scope.Scope>
) {
  const tabs = [yield* openTab(cluster, 1), yield* openTab(cluster, 2, "Sam")] as const
  const senders = [ofTab(tabs[0], `${tabs[0].seat}`), ofTab(tabs[1], "Sam")]
  if (another !== undefined) senders.push(yield* another)
  const notes: Array<number> = []
  const sendSome = Effect.fnUntraced(function*(count: number) {
    for (let sent = 0; sent < count; sent++) {
      notes.push(notes.length + 1)
      for (const { send } of senders) yield* send(notes.length)
    }
    // Each fault then strikes at another step of a batch's round trip.
    yield* Effect.sleep(yield* Random.nextIntBetween(0, 60))
  })
  const settled = eventually(
    "all actions are settled",
    Effect.sync(() => senders.every(({ results }) => results.length >= notes.length))
  )
  const firstEpoch = tabs[0].session.views.shown!.epoch
  for (let round = 0; round < failovers; round++) {
    yield* sendSome(burst / 4)
    tabs[round % 2]!.stall(round % 3 === 0 ? 2_500 : 300)
    yield* sendSome(burst / 4)
    tabs[(round + 1) % 2]!.disconnect()
    yield* sendSome(burst / 2)
    yield* cluster.failover
    yield* settled
  }
  // A batch that is wrongly applied again needs time to show.
  yield* Effect.sleep(1_000)
  const last = notes.findLast((note) => refusalOf(note) === null)!
  for (const { author, results } of senders) {
    // The result came through the sender's own node, which may be ahead of the first tab's.
    yield* Effect.exit(eventually("the last note shows", Effect.sync(() => tabs[0].notes[author]?.includes(last))))
    const applied = difference(tabs[0].notes[author] ?? [], notes.filter((note) => refusalOf(note) === null))
    if (applied !== null) return `exactly once: the notes of ${author} have ${applied}`
    const reported = difference(results, notes.map((note) => [note, refusalOf(note)]))
    if (reported !== null) return `results: ${author} received ${reported}`
  }
  const epochs = tabs[0].session.views.shown!.epoch - firstEpoch
  return epochs >= failovers ? null : `scenario: only ${epochs} changes of host`
})

/** Sends the bursts of two tabs and a thin client to three servers, in virtual time. */
export const play = (failovers: number, burst: number): Promise<string | null> => {
  const game = notebook("tick")
  return inCluster("quorum", game, (cluster) => sendBursts(cluster, failovers, burst, thinClient(cluster, game)), {
    hasClientPort: true
  })
}
