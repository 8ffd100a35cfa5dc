/** A player on a weak link joins, sees the present, and slows nobody else. */
import { assert, describe, it } from "vitest"
import type { Download, Room } from "../../src/browser/client/index.ts"
import { game, move, Schema } from "../../src/entries/games.ts"
import { viewBytesMax } from "../../src/protocol/Limits.ts"
import { bytesOf, Freshness, type Heavy, heavy } from "../layers/tab/light/heavy.ts"
import type { Running } from "./harness/Running.ts"
import { inModes } from "./inModes.ts"
import { firstState, State, View } from "./ledger/game.ts"
import { audited, story } from "./ways.ts"

const viewOf = (room: Room) => room.view as Heavy

/** Between tabs, the next player is a light client. */
const withReplicas = async (running: Running): Promise<Room> => {
  await running.join("Bo")
  const ada = await running.join("Ada")
  await running.settle()
  return ada
}

inModes(describe)(["peers", "runners", "tabs"] as const)("%s", (way) => {
  it("a view of 300 KB arrives over 400 kbit/s within twice its transfer time, and shows its progress", () =>
    story(way, heavy(), null, async (running, world) => {
      const ada = await withReplicas(running)
      await ada.moves.note!({ note: 1, blob: 300_000 })
      running.narrow("phone", 400)
      const progress: Array<Download> = []
      const beganAtMs = world.nowMs
      const phone = await running.join("phone", { timeoutMs: 3_000, onProgress: (one) => progress.push(one) })
      await phone.moves.note!({ note: 2 })
      assert.isBelow(world.nowMs - beganAtMs, 12_000)
      assert.deepEqual(viewOf(phone).blob, viewOf(ada).blob)
      assert.isAbove(progress.length, 20)
      assert.isTrue(
        progress.every((one, at) => one.receivedBytes > (progress[at - 1]?.receivedBytes ?? 0)),
        "it began again"
      )
      assert.approximately(progress[0]!.totalBytes, 300_000, 2_000)
    }))

  it("a link with half the bandwidth gets views that are under a second old, and every event", () =>
    story(way, heavy(), null, async (running, world) => {
      const ada = await withReplicas(running)
      const phone = await running.join("phone")
      const events: Array<unknown> = []
      phone.onEvent((event) => events.push(event), { onGap: () => events.push("gap") })
      const freshness = new Freshness(world)
      const [ofAda, ofPhone] = [freshness.watch(ada), freshness.watch(phone)]
      await ada.moves.note!({ note: 0, noise: 2_500 })
      await world.sleep(2_000)
      assert.isFalse(ofPhone().wasWeak)
      running.narrow("phone", 100)
      await world.sleep(4_000)
      ofPhone()
      for (let note = 1; note <= 8; note++) await Promise.all([phone.moves.note!({ note }), world.sleep(1_000)])
      const { ageMs, gapMs, statuses, wasWeak } = ofPhone()
      assert.isBelow(Math.max(ageMs, gapMs), 1_000)
      assert.deepEqual([statuses, wasWeak], [["connected"], true])
      assert.deepEqual(events, viewOf(phone).notes)
      assert.deepInclude(ofAda(), { wasWeak: false, epochs: [ada.connection.epoch] })
      running.heal()
      await world.sleep(4_000)
      assert.isUndefined(phone.connection.isWeak)
    }))
})

/** The ledger's game with a state that takes 3 s at 400 kbit/s. */
const padding = bytesOf(1, 150_000)
const rules = {
  State: Schema.Struct({ ...State.fields, padding: Schema.Uint8ArrayFromSelf }),
  View: Schema.Struct({ ...View.fields, padding: Schema.Uint8ArrayFromSelf }),
  setup: () => ({ ...firstState(), padding })
}

inModes(it)(["peers", "tabs"] as const)(
  "a failover while the first view is arriving loses nothing (%s)",
  (way) =>
    audited(way, async ({ ledger, running, world }) => {
      running.narrow("Di", 400)
      await ledger.during(async () => {
        const joining = running.join("Di", { through: await running.host() })
        await world.sleep(2_000)
        await running.killHost()
        await joining
      })
    }, { rules })
)

it("a client that is downloading a view again after a failover learns of the new host", () =>
  story("peers", heavy(), null, async (running, world) => {
    const phone = await running.join("phone", { through: await running.host("main") })
    await phone.moves.note!({ note: 1, blob: 300_000 })
    running.narrow("phone", 400)
    await running.killHost()
    await world.sleep(4_000)
    assert.deepEqual([phone.connection.status, phone.connection.download !== undefined], ["connected", true])
  }))

it.each(["host", "replica", "light client"] as const)(
  "the ledger holds between tabs if the %s has a narrow link",
  (role) =>
    audited("tabs", async ({ ledger, running, world }) => {
      const [first, ...others] = ["Ada", "Bo", "Cy", "Di"]
      running.narrow({ host: first!, replica: "Cy", "light client": "Di" }[role], 400)
      await running.join(first!)
      await ledger.during(async () => {
        for (const player of others) await running.join(player)
        await world.sleep(4_000)
      })
      assert.equal(await running.host(), first)
      await ledger.during(async () => {
        await running.killHost()
        await running.settle()
      })
    }, { rules, players: [] })
)

const Sizes = Schema.partial(Schema.Struct({ bytes: Schema.Int, own: Schema.Int, events: Schema.Int }))

/** A move sets the sizes of the two views, and announces as many events as it says. */
const sized = game({
  name: "sized",
  State: Schema.Struct({ bytes: Schema.Int, own: Schema.Int, moves: Schema.Int }),
  Event: Schema.Int,
  setup: () => ({ bytes: 0, own: 0, moves: 0 }),
  moves: {
    resize: move(Sizes, (state, { events = 0, ...sizes }, ctx) => {
      for (let at = 0; at < events; at++) ctx.announce(state.moves * 1_000 + at)
      Object.assign(state, sizes)
      state.moves++
    })
  },
  View: Schema.Struct({ moves: Schema.Int, text: Schema.String }),
  view: ({ bytes, moves }) => ({ moves, text: "xyz"[bytes % 3]!.repeat(bytes) }),
  PrivateView: Schema.String,
  privateView: ({ own }) => "x".repeat(own)
})

it("a client gets more events than a room keeps, while one view is holding up its link", () =>
  story("LAN", sized, null, async (running, world) => {
    const [ada, phone] = [await running.join("Ada"), await running.join("phone")]
    const events: Array<unknown> = []
    phone.onEvent((event) => events.push(event), { onGap: () => events.push("gap") })
    running.narrow("phone", 400)
    await ada.moves.resize!({ bytes: 300_000 })
    for (let move = 0; move < 50; move++) await ada.moves.resize!({ events: 50 })
    assert.isEmpty(events)
    await world.until(() => events.at(-1) === 50_049, 30_000)
    assert.deepEqual(events, Array.from({ length: 2_500 }, (_, at) => 1_000 * Math.floor(1 + at / 50) + at % 50))
  }))

it.each(["LAN", "runners"] as const)(
  "a view that is too large fails like any other, with its size (%s)",
  (way) =>
    story(way, sized, null, async (running, world, logs) => {
      const ada = await running.join("Ada")
      const shown = () => ada.view as { moves: number; text: string }
      await ada.moves.resize!({ bytes: 5 })
      await ada.moves.resize!({ bytes: viewBytesMax + 1 })
      assert.deepEqual([ada.connection.fault?.kind, shown().moves], ["view", 1])
      assert.match(logs.join("\n"), /The result of view takes 8388\d{3} bytes/)
      await ada.moves.resize!({ bytes: 7 })
      assert.deepEqual([ada.connection.fault, shown().moves, shown().text.length], [undefined, 3, 7])
      await world.sleep(61_000)
      await ada.moves.resize!({ own: viewBytesMax + 1 })
      assert.isNull(ada.privateView)
      assert.match(logs.join("\n"), /The result of privateView takes 8388\d{3} bytes/)
      await ada.moves.resize!({ own: 2 })
      assert.equal(ada.privateView, "xx")
    }, { nodes: way === "LAN" ? ["A"] : ["A", "gateway 1"] })
)
