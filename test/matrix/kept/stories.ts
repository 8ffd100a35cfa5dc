/** Stories in which a default would lose, leak or falsify something. A failure begins with the promise that was broken. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { Draws, forTest } from "../../../src/core/data/SecretRandom.ts"
import { type AnyGame, game, move } from "../../../src/entries/games.ts"
import * as RoomFile from "../../../src/layers/http/rooms/RoomFile.ts"
import type { Envelope } from "../../../src/protocol/RuleEnvelope.ts"
import type { Play } from "../../mutation/Mutant.ts"
import type { Definition } from "../../setup/definition.ts"
import type { Running } from "../harness/Running.ts"
import { JsonClient, secret } from "../jsonClient.ts"
import { modes, type Way } from "../modes.ts"
import { story } from "../ways.ts"
import { backUp, restore as restoreLines } from "./backing.ts"
import { asServers, gameOf, play, replaceAll } from "./stage.ts"

const dice = (changes: Definition): AnyGame =>
  game({
    name: "dice",
    tickRate: 2,
    State: Schema.Struct({ moves: Schema.Array(Schema.Int) }),
    setup: () => ({ moves: [] }),
    moves: {
      add: move(Schema.Int, (state: { moves: Array<number> }, number) => void state.moves.push(number)),
      roll: (state: { moves: Array<number> }, ctx) => void state.moves.push(ctx.random.int(0, 2 ** 30))
    },
    ...changes
  } as Definition as never)

const stateOf = async (running: Running, room: string) => {
  const line = (await backUp(running)).find((one) => JSON.parse(one).id === room)!
  return (RoomFile.savedIn(running.release.game, line) as Exclude<ReturnType<typeof RoomFile.savedIn>, string>).state
}

const roll = async (running: Running): Promise<ReadonlyArray<number>> => {
  const room = await running.join("Ada", { room: "table" })
  await room.moves["roll"]!()
  const { moves } = room.view as { readonly moves: ReadonlyArray<number> }
  running.close("Ada")
  return moves
}

const lasting = { lifetime: { roomMs: 3_600_000 } }

const dropsPrediction = (changes: Definition, restMs = 0) => (way: Way) =>
  story(way, dice({ ...lasting, prediction: true }), null, async (running, world) => {
    const [first] = await roll(running)
    await world.sleep(restMs)
    const known = await stateOf(running, "table")
    await replaceAll(running, { game: dice({ ...lasting, ...changes }) })
    await running.settle()
    const rolls = await roll(running)
    assert.equal(rolls[0], first, "kept")
    const state = await stateOf(running, "table")
    const guesses = [(known.game as Envelope).random, forTest(known.seed ^ (state.migrated?.seq ?? 0))]
    assert.ok(guesses.every((random) => new Draws(random).below(2 ** 30 + 1) !== rolls[1]), "hidden")
    assert.match(state.secret ?? "", /^[\da-f]{32}$/, "hidden")
    // The next host has it from the log, and keeps it.
    await running.killHost("table")
    await running.settle()
    assert.deepEqual((await roll(running)).slice(0, -1), rolls, "kept")
    assert.equal((await stateOf(running, "table")).secret, state.secret, "kept")
  }, { release: asServers })

const holdsOldMatches = (rules: Definition, restMs: number) => async (way: Way) => {
  let rooms: ReadonlyArray<string> = []
  const afresh = gameOf(way, { ...rules, version: 2, migrations: {}, startsAfreshAt: 2 })
  const restore = async (running: Running) => {
    const results = await restoreLines(running, rooms)
    return [results["table"], results["other"]]
  }
  const options = { release: asServers, nodes: modes[way].engine === "runners" ? ["A", "gateway 1"] : ["A"] }
  await story(way, gameOf(way, rules), { onEffect: () => {} }, async (running, world) => {
    await play(running, "Ada", "table", "old")
    await world.sleep(restMs)
    await replaceAll(running, { game: afresh })
    await running.settle()
    await play(running, "Bo", "other", "new")
    rooms = await backUp(running)
  }, options)
  await story(way, gameOf(way, { ...rules, version: 2 }), { onEffect: () => {} }, async (running) => {
    assert.deepEqual(await restore(running), ["restored", "restored"], "saved")
    assert.deepEqual((await play(running, "Ada", "table")).moves, ["old"], "saved")
  }, { ...options, seed: 2 })
  await story(way, afresh, { onEffect: () => {} }, async (running) => {
    assert.deepEqual(await restore(running), ["set-aside", "restored"], "given up")
    assert.deepEqual((await play(running, "Ada", "table")).moves, [], "given up")
  }, { ...options, seed: 3 })
}

export const stories = {
  "a restarted client's used batch number is refused, also after a failover and a restart": (way: Way) =>
    story(way, dice({}), null, async (running, world) => {
      const { nodes } = running
      const join = { room: "table", seatToken: secret(), clientId: secret() }
      const add = (arg: number) => ({ move: "add", arg })
      const first = await new JsonClient(running, world, join).joined()
      const applied = { type: "actions", number: 1, since: first.state.seq, actions: [add(1)] }
      await first.act(add(1))
      first.stop()
      for (const fault of [() => world.sleep(100), () => running.killHost("table"), () => running.restart(...nodes)]) {
        await fault()
        await running.settle()
        const again = await new JsonClient(running, world, join).joined()
        assert.match(JSON.stringify(await again.act(add(2))), /"refused".*already used.*new clientId/, "truthful")
        again.send(applied)
        assert.deepEqual((await again.until(() => again.of("results")[1])).results, [{ status: "applied" }], "truthful")
        assert.deepEqual(again.state.view.moves, [1], "truthful")
        again.stop()
      }
    }),
  "rules that drop prediction get a new secret": dropsPrediction({}),
  "a migration that drops prediction gets a new secret": dropsPrediction({
    version: 2,
    migrations: { 1: (old) => old }
  }),
  "a sleeping room gets a new secret when it wakes without prediction": dropsPrediction({}, 45_000),
  "a backup holds the matches of an earlier version": holdsOldMatches({}, 0),
  "a backup holds the sleeping matches of an earlier version": holdsOldMatches(lasting, 45_000)
}

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

export const tell: Play<Scenario> = ({ title, way }) =>
  stories[title](way).then(() => null, ({ message }: Error) => message)
