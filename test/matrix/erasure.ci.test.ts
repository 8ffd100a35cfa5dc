/** Erasing one account harms nobody else, and leaves nothing behind. */
import { assert, describe, it } from "vitest"
import { type AnyGame, type ContextGame, game, move, Schema } from "../../src/entries/games.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { ada, bo, canSleep, check, dayMs, id, reasonOf, run, type State, type Steps } from "./backendGame.ts"
import { contains } from "./backendTraces.ts"
import { inModes } from "./inModes.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

const filesWith = ({ running }: Pick<Steps, "running">, text: string): ReadonlyArray<string> =>
  running.nodes.flatMap((node) =>
    running.disks(node).flatMap(({ files }) => [...files]).flatMap(([name, { writes }]) =>
      contains(Buffer.concat(writes), text) ? `${node}/${name}` : []
    )
  )

const onErase = (state: State, account: { readonly id: string }): void => {
  state.accounts = state.accounts.filter((other) => other !== account.id)
}

const chatFor = (way: Way): AnyGame =>
  game({
    name: "chat",
    ordering: modes[way].ordering ?? "tick",
    ...canSleep(way) && { lifetime: { roomMs: 30 * dayMs } },
    State: Schema.Struct({ lines: Schema.Array(Schema.Struct({ by: Schema.String, text: Schema.String })) }),
    setup: () => ({ lines: [] }),
    moves: {
      say: move(Schema.String, (state, text, ctx) => void state.lines.push({ by: ctx.account(ctx.seat)!.id, text }))
    },
    onErase: (state, account) => void (state.lines = state.lines.filter(({ by }) => by !== account.id))
  })

const ways = ["peers", "Raft", "runners"] as const

inModes(describe)(ways)("%s:", (way) => {
  it("a world whose other players are away needs force, and the account's own room does not", () =>
    run(way, {
      tell: async ({ items, rooms, running }) => {
        for (const _ of [1, 2, 3]) await (await running.join(ada, { room: "own" })).leave()
        const builder = await running.join(bo, { room: "world" })
        await builder.moves.add!(1)
        await builder.leave()
        await (await running.join(ada, { room: "world" })).leave()
        const found = (await rooms().erase(ada, { dryRun: true })).rooms
        check("needs", found.map((one) => [one.id, one.needsForce]), [["own", []], ["world", ["other-players"]]])
        check("without force", await reasonOf(rooms().erase(ada)), "conflict")
        check("items", await items("world"), [1])
      }
    }))

  it("with onErase, a room that has slept goes on, and no file has the account", () =>
    run(way, {
      rules: { onErase },
      tell: async (steps) => {
        const { asleep, create, items, reboot, rooms, running, send, world } = steps
        await create()
        await send(1)
        await asleep()
        const other = await running.join(bo, { room: id })
        const { rooms: erased } = await rooms().erase(ada)
        check("erased", erased.map(({ isKept, needsForce }) => [isKept, needsForce]), [[true, []]])
        await other.moves.add!(2)
        await world.sleep(10_000)
        check("files", filesWith(steps, ada), [])
        check("a repeat", (await rooms().erase(ada)).rooms, [])
        await reboot()
        check("kept", [await items(), ((await rooms().read(id)).state as State).accounts], [[1, 2], [bo]])
      }
    }))

  it("a failing onErase deletes nothing", () =>
    run(way, {
      rules: { onErase: () => assert.fail("planted") },
      tell: async ({ create, rooms }) => {
        await create()
        check("answer", await reasonOf(rooms().erase(ada, { force: true })), "failed")
        check("players", (await rooms().read(id)).players.length, 2)
      }
    }))
})

inModes(it)(ways)(
  "%s: a chat forgets the words of a player who has left",
  (way) =>
    story(way, chatFor(way), { onAuth: ({ token }) => ({ id: token! }) }, async (running, world) => {
      const first = await running.join(ada)
      const second = await running.join(bo)
      await first.moves.say!("I live at 1 Sample Street")
      await second.moves.say!("Hello")
      await first.leave()
      await world.sleep(12_000)
      const rooms = running.backend(running.nodes[0]!)
      await rooms.erase(ada)
      await second.moves.say!("Still here")
      check("state", (await rooms.read("table")).state, {
        lines: [{ by: bo, text: "Hello" }, { by: bo, text: "Still here" }]
      })
      await world.sleep(10_000)
      check("files", [ada, "Sample Street"].flatMap((text) => filesWith({ running }, text)), [])
      const file = await rooms.recording("table")
      check("recent play", contains(Buffer.from(JSON.parse(file).recording, "base64"), "Sample Street"), false)
    }, { limitMs: 240_000, nodes: [..."ABC", ...modes[way].engine === "runners" ? ["gateway 1"] : []] })
)

it("peers: one that was down forgets the account when the call is repeated", () =>
  run("peers", {
    rules: { onErase },
    tell: async (steps) => {
      const { asleep, create, items, rooms, running, send, world } = steps
      await create()
      await send(1)
      await asleep()
      running.kill("A")
      await rooms().erase(ada)
      await running.start("A")
      await running.settle()
      await rooms().erase(ada)
      await world.sleep(10_000)
      check("after", [filesWith(steps, ada), await items()], [[], [1]])
    }
  }))

it("testRoom erases an account", () => {
  const chat = testRoom(chatFor("peers") as ContextGame)
  for (const account of [ada, bo]) chat.moves(chat.join("Player", { id: account })).say!("Hello")
  chat.erase(ada)
  check("chat", [chat.seats, chat.state], [[2], { lines: [{ by: bo, text: "Hello" }] }])
})

it("runners: a committed game forgets a seated player, whose match goes on", () =>
  run("runners", {
    rules: { onErase, ordering: "committed", lifetime: undefined, step: undefined },
    tell: async ({ items, rooms, running }) => {
      await running.join(ada)
      const other = await running.join(bo)
      await rooms().erase(ada)
      await other.moves.add!(1)
      const { players, state } = await rooms().read("table")
      check(
        "kept",
        [players.map(({ account }) => account), (state as State).accounts, await items("table")],
        [[bo], [bo], [1]]
      )
    }
  }))
