/** A light client's page changes replica without its app or the rules noticing. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { describe, it } from "vitest"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { slow } from "../../../setup/slow.ts"
import { type Classroom, inClassroom } from "./Classroom.ts"
import type { Pupil } from "./Pupil.ts"
import { matchOf, observe, serverOf, stepless, viewOf, witness } from "./witness.ts"

type Story = (classroom: Classroom<AnyGame>, light: Pupil) => Promise<unknown>

/** Two replicas and two light clients. The story's is hidden, so that the other is promoted first. */
const among = (changes: object, story: Story, options = {}) => () =>
  inClassroom({ game: witness(changes), replicas: 2 }, async (c) => {
    await c.join(3)
    const light = (await c.join(1, options))[0]!
    light.hide()
    await c.settle(2)
    assert.equal(light.role, "light")
    assert.equal(c.awake.filter(({ room }) => room!.connection.node === room!.connection.host).length, 1)
    await story(c, light)
  })

const spareMs = 5_000

describe("a light client", () => {
  const outlives = (how: "close" | "crash" | "leave", afterMs: number): Story => async (c, light) => {
    await c.world.sleep(afterMs)
    const [seen, server] = [observe(c, light), serverOf(c, light)]
    const { seat } = server.room!
    light.room!.setInput(1)
    await c.world.sleep(500)
    const { inputs } = viewOf(light)
    if (how === "leave") {
      server.room!.leave()
      await c.world.sleep(1_000)
    }
    server.close(how === "crash" ? how : "close")
    await c.until("the replica's own player is away", () => viewOf(light).gone.includes(seat!), 3_000)
    await c.world.sleep(10_000)
    await seen.check()
    assert.deepEqual(viewOf(light).gone, [seat])
    if (afterMs === 0) return
    assert(!seen.statuses.has("reconnecting"))
    assert.equal(viewOf(light).inputs, inputs, "The held input was applied again.")
  }
  const holdsInput: Story = async (c, light) => {
    light.room!.setInput(1)
    await c.world.sleep(spareMs)
    const server = serverOf(c, light)
    light.freeze()
    await c.until("the player is away", () => viewOf(server).gone.length > 0)
    server.close()
    await c.world.sleep(300)
    light.thaw()
    await c.until("the input is applied again", () => viewOf(light).inputs === 2)
  }
  slow(it)("repeats its held input if it was away during the move", among({}, holdsInput))
  it("outlives a replica that crashes", among({}, outlives("crash", spareMs)))
  slow(it)("outlives a replica whose player leaves", among({}, outlives("leave", spareMs)))
  slow(it)("outlives its replica before it has a spare", among({}, outlives("close", 0)))
  slow(it)("outlives its replica as a spectator", among({}, outlives("close", spareMs), { spectate: true }))
  slow(it)("outlives its replica with prediction", among({ prediction: true }, outlives("crash", spareMs)))

  const startMatch = async (c: Classroom<AnyGame>) => {
    for (const { room } of c.awake) room!.setReady()
    await c.until("the match is on", () => c.awake.every(({ room }) => room!.match?.stage === "playing"))
    await c.world.sleep(3_000)
  }
  const outlivesLink: Story = async (c, light) => {
    await startMatch(c)
    const seen = observe(c, light)
    c.cut([light], [serverOf(c, light)])
    await c.world.sleep(10_000)
    await seen.check()
    assert.deepEqual([[...seen.stages], [...seen.statuses]], [["playing"], ["connected"]])
  }
  slow(it)("plays a match on when only its link fails", among(matchOf(4), outlivesLink))
  slow(it)("plays an idle one on too", among({ ...matchOf(4), ...stepless }, outlivesLink))

  const keepsPlaying: Story = async (c, light) => {
    await startMatch(c)
    const server = serverOf(c, light)
    const [seen, statuses] = [observe(c, light), new Set<string>()]
    for (const { room } of c.awake) room!.subscribe(({ connection }) => statuses.add(connection.status))
    server.hide()
    await c.until("the hidden replica is demoted", () => server.role === "light", 60_000)
    await c.world.sleep(10_000)
    await seen.check()
    assert.deepEqual([[...seen.stages], viewOf(light).gone], [["playing"], []])
    assert(!statuses.has("reconnecting"))
    light.crash()
    await c.until("the match pauses", () => server.room!.match?.stage !== "playing", 3_000)
  }
  slow(it)("plays a match through a promotion and a demotion", among(matchOf(4), keepsPlaying))
  slow(it)("does so in a game without step", among({ ...matchOf(4), ...stepless }, keepsPlaying))

  slow(it)(
    "keeps its seat in a full room that newcomers want",
    among({ players: { max: 4 } }, async (c, light) => {
      const waiting = await c.join(2, { spectate: "if-full" })
      const { seat } = light.room!
      serverOf(c, light).crash()
      // The crashed tab's own seat is kept for 10 s, and then goes to a newcomer.
      for (let round = 0; round < 60; round++) {
        for (const { room } of waiting) if (room!.seat === null) void room!.join().catch(() => {})
        await c.world.sleep(250)
      }
      await c.check()
      assert.equal(light.room!.seat, seat)
      assert.equal(waiting.filter(({ room }) => room!.seat !== null).length, 1)
    })
  )

  it(
    "is away at once when it closes, and soon after a crash",
    among({}, async (c, light) => {
      const other = c.lights.find((one) => one !== light)!
      light.close()
      await c.until("it is away", () => viewOf(c.host!).gone.length === 1, 250)
      other.crash()
      await c.until("it is away", () => viewOf(c.host!).gone.length === 2, 3_000)
    })
  )

  slow(it)(
    "is forgiven a stall, and reports an outage",
    among({}, async (c, light) => {
      await c.world.sleep(15_000)
      const seen = observe(c, light)
      light.tab.freeze(false)
      await c.world.sleep(1_200)
      light.tab.thaw()
      await c.world.sleep(1_000)
      await seen.check()
      assert.deepEqual([seen.nodes.length, [...seen.statuses]], [1, ["connected"]])
      light.tab.loseNetwork()
      await c.until("it says so", () => light.room!.connection.status === "reconnecting", 5_000)
      await c.world.sleep(20_000)
      assert.deepEqual([light.role, light.status!.isReconnecting], ["light", true])
      light.tab.regainNetwork()
      await c.act()
      await c.check()
    })
  )

  it(
    "takes its bot to the next replica and through a reload",
    among({}, async (c, light) => {
      const bots = () => light.room?.players.filter(({ away, bot }) => bot && !away).map(({ seat }) => seat) ?? []
      light.room!.addBot("hard")
      await c.world.sleep(spareMs)
      const [seat] = bots()
      const plays = async () => {
        await c.settle()
        const { inputs } = viewOf(light)
        await c.until("the bot plays", () => viewOf(light).inputs > inputs + 20)
        assert.deepEqual(bots(), [seat])
      }
      serverOf(c, light).crash()
      await c.world.sleep(10_000)
      await plays()
      assert(!viewOf(light).gone.includes(seat!))
      light.reopen()
      await plays()
    })
  )

  const step = (state: { notes: ReadonlyArray<number> }) => state.notes.length > 0 && assert.fail("a bug")
  slow(it)(
    "starts a suspended second room again",
    among({ step }, async (c, light) => {
      await light.room!.join({ room: "side" })
      light.act()
      await c.until("the room is suspended", () => light.room!.connection.status === "suspended")
      serverOf(c, light).close()
      await c.world.sleep(3_000)
      assert.equal(light.room!.connection.status, "suspended")
      await light.room!.restart()
      await c.settle()
      assert.deepEqual([light.room!.id, viewOf(light).notes], ["side", []])
    })
  )

  const large = {
    View: Schema.Struct({ ticks: Schema.Int, text: Schema.String }),
    view: ({ ticks }: { ticks: number }) => ({ ticks, text: String(ticks % 10).repeat(ticks < 60 ? 1 : 300_000) })
  }
  slow(it)(
    "gets large views, and skips them while it is stalled",
    among(large, async (c, light) => {
      await c.until("the views are large", () => viewOf(light).ticks > 62)
      const ticks: Array<number> = []
      light.room!.onView(() => ticks.push(viewOf(light).ticks))
      light.tab.freeze(false)
      await c.world.sleep(1_000)
      light.tab.thaw()
      await c.world.sleep(500)
      assert.equal((light.room!.view as { text: string }).text.length, 300_000)
      assert(ticks.some((tick, at) => tick - ticks[at - 1]! > 5), String(ticks))
    })
  )

  slow(it)(
    "plays through a change of host behind a symmetric NAT, and without WebRTC",
    () =>
      inClassroom({ game: witness(), isMeet: true, replicas: 2 }, async (c) => {
        await c.join(3)
        const [behindNat, without] = [c.open(), c.open()]
        const isAt = ({ tab }: Pupil, homes: Array<number>) => homes.some((home) => tab.homes.includes(home))
        c.internet.reach = (...homes) => isAt(without, homes) ? null : isAt(behindNat, homes) ? "turn" : "direct"
        const expectRoutes = () =>
          assert.deepEqual(
            [behindNat, without].map(({ role, status }) => [
              role,
              ...new Set(status!.routes!.peers.flatMap(({ route }) => route ?? []))
            ]),
            [["light", "turn"], ["light", "meet"]]
          )
        await c.settle(2)
        const seen = observe(c, without)
        await c.world.sleep(spareMs)
        expectRoutes()
        c.host!.crash()
        await c.act()
        await c.world.sleep(10_000)
        await seen.check()
        expectRoutes()
        assert.equal(viewOf(without).gone.length, 1)
        assert.deepEqual(seen.epochs, [without.room!.connection.epoch])
      })
  )

  slow(it)(
    "spreads over the replicas after a burst, and then stays",
    () =>
      inClassroom({ game: witness(), replicas: 3 }, async (c) => {
        await c.join(1)
        for (let count = 0; count < 17; count++) c.open()
        await c.settle(3)
        await c.world.sleep(20_000)
        const servers = () => c.lights.map((one) => serverOf(c, one).name)
        const before = servers()
        assert.equal(new Set(before).size, 3)
        await c.world.sleep(20_000)
        assert.deepEqual([servers(), viewOf(c.host!).gone], [before, []])
      })
  )
})
