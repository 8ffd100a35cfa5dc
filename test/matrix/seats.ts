/** Stories about seats whose players change devices, sign in, send a code or pause a match. */
import { strict as assert } from "node:assert"
import type { ClientError, Room } from "../../src/browser/client/index.ts"
import { type AnyGame, type Context, move, Schema } from "../../src/entries/games.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { WebStorage } from "../layers/tab/evenings/Browser.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import type { Play } from "../mutation/Mutant.ts"
import type { Definition } from "../setup/definition.ts"
import { definitionWith, gameWith, seat, type State } from "./game.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

export const accounts: ServerHooks = { onAuth: ({ token }) => ({ id: token!, name: token! }) }

export const outcomeOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(() => "ok", ({ reason }: ClientError) => reason)

const check = (what: string, actual: unknown, expected: unknown): void =>
  assert.deepEqual(actual, expected, `${what}: ${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`)

const errorsOf = (room: Room): ReadonlyArray<string> => {
  const reasons: Array<string> = []
  room.onError(({ reason }) => reasons.push(reason))
  return reasons
}

export const begin = async (world: World, ...rooms: ReadonlyArray<Room>): Promise<void> => {
  for (const room of rooms) room.setReady()
  await world.until(() => rooms.every(({ match }) => match?.stage === "playing"), 10_000)
  check("stage", rooms[0]!.match?.stage, "playing")
}

const gameFor = (way: Way, changes: Definition = {}): AnyGame =>
  gameWith(modes[way].ordering ? ["committed", "private views"] : ["private views"], {
    moves: {
      ...definitionWith([]).moves,
      remove: move(Schema.Int, (_: State, other, ctx: Context) => ctx.remove(other))
    },
    onSignIn: (state: State, ctx) => {
      if (ctx.account(ctx.seat)!.id === "faulty") throw new Error("a typo")
      seat(state, ctx)
    },
    ...changes
  })

/** A committed game has no clock. */
const lasting = (way: Way): Definition => modes[way].ordering ? {} : { lifetime: { roomMs: 3_600_000 } }

const timed = gameWith(["matches"], {
  pauseAllowanceMs: 12_000,
  timers: { deadline: (state: State) => state.deadlines++ }
})

export const stories = {
  "a phone that wakes leaves the seat to the laptop": (way: Way) =>
    story(way, gameFor(way), accounts, async (running, world) => {
      const phone = await running.join("phone", { token: "ada" })
      const errors = errorsOf(phone)
      // The phone's connection survives the shorter cut.
      for (const awayMs of [200, 6_000]) {
        running.cut("phone")
        const stale = outcomeOf(phone.moves.note!(0))
        const laptop = await running.join("laptop", { token: "ada" })
        errorsOf(laptop)
        await world.sleep(awayMs)
        running.heal()
        check("stale move", await stale, "unknown")
        await laptop.moves.note!(1)
        check("phone", [phone.seat, phone.privateView, phone.connection.isSuperseded], [null, null, true])
        await assert.rejects(phone.moves.note!(0), /another device/)
        await phone.playHere!()
        await phone.moves.note!(2)
        await world.sleep(1_000)
        check("superseded", [phone, laptop].map(({ connection }) => connection.isSuperseded), [undefined, true])
      }
      check("moves", [phone.seat, phone.view.notes, errors], [1, [1, 2, 1, 2], ["token", "token"]])
    }),

  "a tab that wakes leaves the seat to its duplicate": (way: Way) =>
    story(way, gameFor(way), null, async (running, world) => {
      const options = { storage: new WebStorage(), through: running.nodes.at(-1)! }
      const first = await running.join("first", options)
      const errors = errorsOf(first)
      running.cut("first")
      await world.sleep(6_000)
      const second = await running.join("second", options)
      errorsOf(second)
      running.heal()
      await world.sleep(5_000)
      check("seats", [first.seat, second.seat, errors], [null, 1, ["token"]])
      await first.playHere!()
      await first.moves.note!(1)
    }),

  "a guest signs in and keeps the seat": (way: Way) =>
    story(way, gameFor(way), accounts, async (running, world) => {
      const guest = await running.join("Ada", { token: "guest:1" })
      const [hand, errors] = [guest.privateView, errorsOf(guest)]
      const signIn = (token: string, page = "Ada") => running.visit(page, { token, keepSeat: true })
      check("stranger", (await signIn("eve", "Eve")).seat, 2)
      check("failing rule", await outcomeOf(signIn("faulty")), "refused")
      const ada = await signIn("ada")
      await ada.moves.note!(1)
      await world.sleep(2_500)
      check("seat", [ada.seat, ada.privateView, ada.view.players[1].account], [1, hand, "ada"])
      check("guest", [errors, ada.players.map(({ name }) => name)], [["token"], ["ada", "eve"]])
      ada.close()
      check("another account", (await signIn("bo")).seat, 3)
      await running.killHost()
      check("another device", (await running.join("laptop", { token: "ada" })).seat, 1)
    }),

  "a retry as another account takes no second seat": (way: Way) =>
    story(way, gameFor(way, lasting(way)), accounts, async (running, world) => {
      let prefix = "guest:"
      const guest = await running.join("Ada", { token: () => `${prefix}ada` })
      const bo = await running.join("Bo", { token: () => `${prefix}bo`, keepSeat: true })
      const errors = errorsOf(guest)
      prefix = ""
      running.cut("Ada", "Bo")
      await world.sleep(5_000)
      running.heal()
      await world.sleep(6_000)
      check("retry", [errors, bo.players.map(({ name }) => name)], [["auth"], ["guest:ada", "bo"]])
      assert.match(guest.connection.error!.message, /keepSeat/)
      check("seat", (await running.join("Ada", { token: "ada", keepSeat: true })).seat, 1)
    }),

  "a leave outlasts a disconnect": (way: Way) =>
    story(way, gameFor(way, { ...lasting(way), players: { max: 8 } }), accounts, async (running, world) => {
      const pages = ["early", "late", "moved", "gone", "again"]
      const rooms: Array<Room> = []
      for (const page of pages) rooms.push(await running.join(page))
      const owner = await running.join("Owner")
      running.cut(...pages)
      rooms[0]!.leave()
      await world.sleep(5_000)
      for (const room of rooms) room.leave()
      check("status", rooms[1]!.connection.status, "closed")
      const laptop = await running.join("laptop", { token: "moved" })
      const tablet = await running.join("tablet", { token: "gone" })
      await world.sleep(1_500)
      tablet.leave()
      await world.sleep(500)
      running.heal()
      const again = await running.join("again")
      await world.sleep(8_000)
      check("left", owner.players.map(({ name }) => name), ["moved", "again", "Owner"])
      check("seats", [laptop.seat, again.seat, (await running.join("Cy")).seat], [3, 5, 7])
    }),

  "an unusable token is explained": (way: Way) =>
    story(way, gameFor(way), accounts, async (running) => {
      const cases = [[Promise.resolve("a"), /a promise/], [{}, /object/], ["a".repeat(99_999), /99999 char/]] as const
      for (const [token, message] of cases) {
        await assert.rejects(running.join("Ada", { token: token as string }), message)
      }
    }),

  "bans follow the seat": (way: Way) =>
    story(way, gameFor(way), accounts, async (running, world) => {
      const owner = await running.join("Owner")
      const enter = (page: string, token: string) => running.join(page, { token, keepSeat: true })
      const remove = async (room: Room) => {
        errorsOf(room)
        await owner.moves.remove!(room.seat)
        await world.sleep(1_000)
      }
      await remove(await enter("Ada", "guest:1"))
      check("removed guest", await outcomeOf(enter("Ada", "ada")), "removed")
      await enter("Bo", "guest:2")
      await remove(await enter("Bo", "bo"))
      check("former guest", await outcomeOf(enter("laptop", "guest:2")), "removed")
      await enter("tablet", "guest:3")
      check("removed account", await outcomeOf(enter("tablet", "bo")), "removed")
    }),

  "the rules get back only after away": (way: Way) => {
    const noting = (note: number) => (state: State) => state.notes.push(note)
    return story(way, gameFor(way, { away: noting(1), back: noting(2) }), accounts, async (running, world) => {
      for (const page of ["phone", "tablet"]) {
        errorsOf(await running.join(page, { token: "ada", through: running.nodes.at(-1)! }))
      }
      const [laptop, all] = [await running.join("laptop", { token: "ada" }), running.nodes]
      await world.sleep(2_000)
      check("calls", laptop.view.notes, [])
      running.kill(...all)
      await running.start(...all)
      await laptop.moves.note!(3)
      assert.match(laptop.view.notes.join(""), /^(?:12)*3$/, `calls: ${laptop.view.notes}`)
    })
  },

  "a deadline waits for a pause, until the allowance is spent": (way: Way) =>
    story(way, timed, null, async (running, world) => {
      const ada = await running.join("Ada")
      await begin(world, ada, await running.join("Bo"))
      await ada.moves.arm!(5_000)
      running.close("Bo")
      await world.sleep(2_000)
      const move = ada.moves.arm!(4_000)
      await running.killHost()
      await world.sleep(4_000)
      await running.join("Bo")
      await move
      check("deadline in a pause", ada.view.deadlines, 0)
      running.close("Bo")
      await world.sleep(13_000)
      check("allowance", [ada.match!.stage, ada.match!.awaited, ada.view.deadlines], ["playing", [2], 1])
      await ada.moves.note!(1)
    }),

  "players stay present between slow ticks": (way: Way) =>
    story(way, gameWith(["matches"], { tickRate: 1 }), null, async (running, world) => {
      await begin(world, await running.join("Ada"), await running.join("Bo"))
    }),

  "a code and its creator's seat last ten minutes": (way: Way) =>
    story(way, gameFor(way, { tickRate: 2, players: { max: 2 } }), null, async (running, world) => {
      const { id } = await running.join("Ada", { room: undefined, unlisted: true })
      const shown = await running.join("TV", { room: undefined, unlisted: true, spectate: true })
      running.close("Ada", "TV")
      await world.sleep(590_000)
      check("spectator's code", await outcomeOf(running.join("Di", { room: shown.id })), "ok")
      await running.join("Bo", { room: id })
      check("newcomer", await outcomeOf(running.join("Cy", { room: id })), "full")
      check("seat", (await running.join("Ada")).seat, 1)
      if (modes[way].engine === "runners") return
      running.close(...running.players)
      await world.sleep(1_230_000)
      check("end", await outcomeOf(running.join("Cy")), "no-room")
    }, { limitMs: 2_000_000, nodes: modes[way].engine === "runners" ? ["A", "gateway 1"] : ["A"] })
}

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

export const play: Play<Scenario> = ({ title, way }) =>
  stories[title](way).then(() => null, ({ message }: Error) => message)
