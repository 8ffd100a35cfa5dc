/** The game and the steps that the stories about a backend share. */
import { Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { type AnyGame, type Context, type Draft, game, move } from "../../src/entries/games.ts"
import { roomIdOf } from "../../src/protocol/RoomName.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { roomOf } from "../layers/hosting/backend/api/ids.ts"
import type { Definition } from "../setup/definition.ts"
import { modes, type Way } from "./modes.ts"
import { type Options, type Stage, story } from "./ways.ts"

export const dayMs = 86_400_000
export const [ada, bo, cy] = ["account-ada", "account-bo", "account-cy"]
export const id = roomOf("one")

export const State = Schema.Struct({
  accounts: Schema.Array(Schema.String),
  items: Schema.Array(Schema.Int),
  isBroken: Schema.Boolean
})
export type State = Draft<typeof State.Type>

/** Items from this one on are also effects. */
export const emittedFrom = 10_000

const add = (state: State, item: number, ctx: Context): void => {
  if (item < 0) return ctx.refuse("Too low.")
  state.items.push(item)
  if (item >= emittedFrom) ctx.emit(item)
}

export const canSleep = (way: Way): boolean => modes[way].ordering === undefined && modes[way].storage !== "none"

export const shopFor = (way: Way, changes: Definition = {}): AnyGame => {
  const definition: Definition = {
    name: "shop",
    tickRate: 5,
    ordering: modes[way].ordering ?? "tick",
    players: { max: 4 },
    ...canSleep(way) && { lifetime: { roomMs: 30 * dayMs } },
    State,
    Effect: Schema.Int,
    Command: Schema.Union(Schema.Int, Schema.Literal("break")),
    Summary: Schema.Int,
    setup: (): State => ({ accounts: [], items: [], isBroken: false }),
    join: (state: State, ctx) => state.accounts.push(ctx.account(ctx.seat)!.id),
    step: (state: State) => {
      if (state.isBroken) throw new Error("broken")
    },
    moves: { add: move(Schema.Int, add) },
    onCommand: (state: State, command, ctx) => command === "break" ? state.isBroken = true : add(state, command, ctx),
    summary: ({ items }: State) => items.length,
    view: ({ items }: State) => items
  }
  return game({ ...definition, ...changes } as never)
}

export const check = (what: string, actual: unknown, expected: unknown): void =>
  deepStrictEqual(actual, expected, `${what}: got ${JSON.stringify(actual)}`)

/** The reason why the call fails, or null. */
export const reasonOf = (call: Promise<unknown>): Promise<string | null> =>
  call.then(() => null, ({ reason }) => reason)

const stepsOf = ({ running, world }: Pick<Stage, "running" | "world">) => {
  const until = async (what: string, holds: () => boolean | Promise<boolean>): Promise<void> => {
    for (const endMs = world.nowMs + 30_000; !await holds(); await world.sleep(500)) {
      if (world.nowMs > endMs) throw new Error(`stuck: ${what}`)
    }
  }
  let calls = 0
  /** Each call goes through the next node. */
  const rooms = () => running.backend(running.nodes[calls++ % running.nodes.length])
  return {
    until,
    rooms,
    create: (room = id, accounts = [ada, bo]) =>
      rooms().create({ id: room, seats: accounts.map((account) => ({ account })) }),
    send: (item: number, room = id) => rooms().send(room, item, { key: `order ${item}` }),
    items: async (room = id) => ((await rooms().read(room)).state as State).items,
    listed: async (request = {}) =>
      (await rooms().list(request)).rooms.map((one) => roomIdOf(one.id)!).filter((one) => one !== "main"),
    asleep: (room = id) => until("sleep", async () => !await running.isAwake(room)),
    /** Kills the running nodes, and starts the given ones. */
    reboot: async (nodes = running.nodes): Promise<void> => {
      running.kill(...running.nodes)
      await running.start(...nodes)
      await running.settle()
    }
  }
}

export interface Steps extends ReturnType<typeof stepsOf>, Omit<Stage, "ledger"> {
  readonly way: Way
  /** The delivered effects, by key. */
  readonly effects: ReadonlyMap<string, unknown>
}

export interface Entry extends Pick<Options, "nodes"> {
  readonly needs?: (way: Way) => boolean
  readonly rules?: Definition
  readonly tell: (steps: Steps) => Promise<void>
}

export const run = (way: Way, { nodes, rules, tell }: Entry, seed = 1): Promise<void> => {
  const [mode, effects] = [modes[way], new Map<string, unknown>()]
  const hooks: ServerHooks = {
    onAuth: ({ token }) => ({ id: token! }),
    onEffect: (effect, { key }) => void effects.set(key, effect)
  }
  return story(
    way,
    shopFor(way, rules),
    hooks,
    (running, world, logs) => tell({ ...stepsOf({ running, world }), running, world, logs, mode, way, effects }),
    { seed, limitMs: 240_000, nodes: nodes ?? [..."ABC", ...mode.engine === "runners" ? ["gateway 1"] : []] }
  )
}
