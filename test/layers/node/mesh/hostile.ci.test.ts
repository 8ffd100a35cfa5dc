/**
 * A peer sends arbitrary well-formed messages in every conversation, with numbers up to their maximum. While it is
 * connected it can ruin a game (docs/guarantees.md), but it cannot crash any part of another node, and the others
 * recover once it is gone.
 */
import { Context, Effect, Schema } from "effect"
import { assert, describe } from "vitest"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { type Conversation, conversations } from "../../../../src/protocol/Conversation.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { ref, type Reign } from "../../../../src/protocol/Reign.ts"
import { Election } from "../../../../src/services/Election.ts"
import { Supervisor } from "../../../../src/services/node/Supervisor.ts"
import { about, valuesOf } from "../../../fuzz/messages.ts"
import { chanceOf } from "../../../setup/chance.ts"
import { slow } from "../../../setup/slow.ts"
import { soaked } from "../../../setup/soak.ts"
import { game as committedTally, goesOn } from "../../peer/committed/playing.ts"
import { inTime, settledOn } from "./checks.ts"
import { advance, idOf, makeCluster, statusOf } from "./cluster.ts"
import * as Puppet from "./puppet.ts"
import { tallyOf } from "./tally.ts"

const liar = 1
const others = [2, 3, 4]
const perTurn = 12

/** Link-level messages are tested with the links. */
const said = (Object.keys(conversations) as ReadonlyArray<Conversation>).filter((name) => name !== "handshake")
const messages = said.flatMap((name) =>
  valuesOf(conversations[name].schema, soaked(16, 300)).map((message) =>
    [name, about([liar, ...others].map(idOf), message)] as const
  )
)

interface Around {
  readonly reign: Reign
  readonly chance: () => number
  /** Inputs and states that the game accepts. */
  readonly inputs: ReadonlyArray<unknown>
  readonly states: ReadonlyArray<unknown>
}

const oneOf = <A>(all: ReadonlyArray<A>, { chance }: Around): A => all[Math.floor(chance() * all.length)]!

/** Messages must refer to the current reign, room and game and to a few seats, or they would be ignored. */
const timely = (value: unknown, around: Around): unknown => {
  const { chance, inputs, reign, states } = around
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value
  if (Array.isArray(value)) return value.map((one) => timely(one, around))
  if ("epoch" in value && "host" in value && chance() < 0.9) {
    const claimed = chance() < 0.7 ? reign.epoch : reign.epoch + 1 + Math.floor(chance() * 3)
    const known = "members" in value ? reign : ref(reign)
    return { ...known, epoch: claimed, host: claimed === reign.epoch ? reign.host : idOf(liar) }
  }
  const said = (key: string, inner: unknown): unknown => {
    if (key === "room" && typeof inner === "string") return mainRoom
    if (key === "seat" && typeof inner === "number") return 1 + Math.floor(chance() * 4)
    // Give it seats of its own.
    if (key === "node" && typeof inner === "string") return idOf(liar)
    if (key === "game") return oneOf(states, around)
    if (key !== "inputs" || !Array.isArray(inner)) return timely(inner, around)
    return inner.map((one, i) => [...one.slice(0, -2), i + 1, oneOf(inputs, around)])
  }
  // A request with random seat tokens, accounts or options is refused, so most go without.
  const isRefused = (key: string) =>
    ("tokenHash" in value && /^(?:proof|next|account|alias|replaces|options)$/.test(key)) ||
    ("color" in value && key === "options")
  const entries = Object.entries(value).filter(([key]) => !isRefused(key) || chance() < 0.2)
  return Object.fromEntries(entries.map(([key, inner]) => [key, said(key, inner)]))
}

interface Scene {
  /** The minimum number of times that each message is sent. */
  readonly times?: number
  /** Leaves out the other conversations, whose messages can keep these from being read. */
  readonly only?: Conversation
  readonly dying?: ReadonlyArray<number>
  readonly options?: Omit<NonNullable<Parameters<typeof makeCluster>[0]>, "game">
  readonly game?: AnyGame
}

const tally = tallyOf({ tickRate: 5 })
const scenes: Readonly<Record<string, Scene>> = {
  "while their hosts die": { dying: [4, 3] }
}
const moreScenes: typeof scenes = {
  "while they play": {},
  "while they elect by Raft": { dying: [4], options: { election: "raft" } },
  "while most of them must agree": { options: { settings: { quorum: true } } },
  "while they fold a committed log": { game: { ...committedTally, tickRate: 5 } }
}

const takenBy = ({ Input, State }: AnyGame) => ({ inputs: valuesOf(Input, 40), states: valuesOf(State, 40) })

/** Sends all messages. Returns the components that failed, and the cluster after the sender has gone. */
const afterAll = (
  state: string,
  { dying = [], game = tally, only, options = {}, times = soaked(1, 8) }: Scene,
  taken: Pick<Around, "inputs" | "states"> = takenBy(game)
) =>
  Effect.gen(function*() {
    const chance = chanceOf(state)
    const cluster = yield* makeCluster({ ...options, game })
    yield* cluster.startAll(others)
    yield* cluster.addBot(cluster.node(2))
    const ended: Array<string> = []
    for (const node of cluster.live()) {
      const { failure } = Context.get(node.context, Supervisor)
      yield* Effect.forkScoped(Effect.catchAll(failure, ({ detail }) => Effect.sync(() => ended.push(detail))))
    }
    const puppet = yield* Puppet.make(cluster.lan, liar, game, options.settings)
    yield* advance(1_000)
    const inTurn = messages.filter(([name]) => name === (only ?? name)).map((message) => [chance(), message] as const)
      .sort(([a], [b]) => a - b)
    let known: Reign | undefined
    const turns = Math.ceil(times * inTurn.length / perTurn)
    for (let turn = 0; turn < turns && ended.length === 0; turn++) {
      const { reign } = Context.get(cluster.live()[0]!.context, Election).standing.pipe(Effect.runSync)
      known = reign ?? known
      if (known !== undefined) yield* puppet.follow(ref(known))
      for (let i = 0; i < perTurn; i++) {
        const [conversation, message] = inTurn[(turn * perTurn + i) % inTurn.length]![1]
        const host = others.find((n) => idOf(n) === known?.host)
        const to = host !== undefined && chance() < 0.5 ? host : others[Math.floor(chance() * others.length)]!
        const said = known === undefined ? message : timely(message, { ...taken, reign: known, chance })
        yield* puppet.say(to, conversation as "bully", said as never)
      }
      const host = dying[Math.floor((turn + 1) / turns * 3) - 1]
      if (host !== undefined && cluster.live().some(({ n }) => n === host)) yield* cluster.kill(cluster.node(host))
      yield* advance(50)
    }
    yield* cluster.lan.crash(idOf(liar))
    yield* advance(8_000)
    return { cluster, ended, turns }
  })

describe("a peer that sends arbitrary well-formed messages", () => {
  for (const [state, scene] of Object.entries({ ...scenes, ...moreScenes })) {
    const define = state in scenes ? inTime : slow(inTime)
    define(
      `crashes no part of another node, and leaves the others able to play: ${state}`,
      () =>
        Effect.gen(function*() {
          const { cluster, ended, turns } = yield* afterAll(state, scene)
          assert.deepStrictEqual(ended, [])
          const rest = cluster.live()
          if (scene.options === undefined && scene.game === undefined) {
            yield* settledOn(cluster, Math.max(...rest.map(({ n }) => n)))
          } else yield* goesOn(rest)
          for (const node of rest) assert.isAbove((yield* statusOf(node)).counters.framesIn, turns)
        })
    )
  }

  inTime("would be caught if a message crashed a component", () =>
    Effect.gen(function*() {
      // A filter that throws only makes the input invalid, so the fault is planted in the reporting of that error.
      const unreportable = {
        toString: () => {
          throw new Error("planted")
        }
      }
      const isRight = ({ add }: { readonly add: number }): boolean => {
        if (add < 0) throw unreportable
        return true
      }
      const game = tallyOf({ tickRate: 5, Input: tally.Input.pipe(Schema.filter(isRight)) })
      const { ended } = yield* afterAll("a planted fault", { game, only: "input", times: 60 }, takenBy(tally))
      assert.isNotEmpty(ended.filter((detail) => detail.includes("planted")))
    }))
})
