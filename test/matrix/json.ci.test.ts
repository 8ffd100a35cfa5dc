import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { type AnyGame, game, move, Pong, Raftian } from "../../src/entries/games.ts"
import { refuse, type ServerHooks } from "../../src/server/index.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { slow } from "../setup/slow.ts"
import type { Running } from "./harness/Running.ts"
import { inModes } from "./inModes.ts"
import { JsonClient, secret } from "./jsonClient.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

const State = Schema.Struct({ moves: Schema.Array(Schema.Int), held: Schema.Int, pad: Schema.String, tick: Schema.Int })

const Game: AnyGame = game({
  name: "json",
  tickRate: 10,
  players: { max: 3 },
  State,
  Input: Schema.Struct({ held: Schema.Int }),
  Event: Schema.String,
  setup: () => ({ moves: [], held: 0, pad: "", tick: 0 }),
  step: (state, inputs) => {
    state.tick++
    state.held = inputs.at(-1)?.input.held ?? state.held
  },
  moves: {
    add: move(
      Schema.Struct({ number: Schema.Int, padBytes: Schema.optional(Schema.Int) }),
      (state, { number, padBytes }, ctx) => {
        if (number < 0) return ctx.refuse("No negative moves.")
        state.moves.push(number)
        if (padBytes !== undefined) state.pad = "x".repeat(padBytes)
        ctx.announce(`all ${number}`)
        ctx.announce(`own ${number}`, { to: ctx.seat })
      }
    )
  },
  View: State,
  view: (state) => state,
  PrivateView: Schema.Struct({ mine: Schema.Int }),
  privateView: (_, seat) => ({ mine: seat * 7 })
})

const add = (number: unknown, padBytes?: number) => ({ move: "add", arg: { number, padBytes } })

type Open = (join: object | null, first?: string, version?: string) => JsonClient

const withClients = (
  way: Way,
  tell: (open: Open, running: Running, world: World) => Promise<void>,
  rules = Game,
  hooks: ServerHooks | null = null
) =>
  story(
    way,
    rules,
    hooks,
    (running, world) => tell((...rest) => new JsonClient(running, world, ...rest), running, world),
    {
      nodes: ["A", "B", "C", ...modes[way].engine === "runners" ? ["gateway 1", "gateway 2"] : []]
    }
  )

inModes(describe)(["peers", "runners"] as const)("%s", (way) => {
  it("applies each action once and delivers each event once, through kills and lost connections", () =>
    withClients(way, async (open, running, world) => {
      const ada = await open({ name: "Ada", room: "table", patches: true }).joined()
      const { seat } = ada.state
      const moves = Array.from({ length: 60 }, (_, move) => move)
      for (const move of moves) {
        if (move % 4 === 1) world.after(move * 2, () => ada.drop())
        if (move === 20 || move === 40) {
          const node = move === 20 ? ada.node! : await running.host()
          world.after(30, () => running.kill(node))
          world.after(3_000, () => void running.start(node))
        }
        assert.deepEqual(await ada.act(add(move)), [{ status: "applied" }])
        assert.equal(ada.state.view.moves.at(-1), move, "the result has come before its state")
        if (move === 20 || move === 40) await world.sleep(4_000).then(() => running.settle())
      }
      assert.deepEqual(ada.state.view.moves, moves)
      assert.deepEqual(ada.events, moves.flatMap((move) => [`all ${move}`, `own ${move}`]))
      assert.deepEqual(ada.state.players.map((one) => [one.seat, one.name]), [[seat, "Ada"]])
      assert.deepEqual(ada.state.privateView, { mine: seat! * 7 })
      assert.isAbove(ada.connections, 8)
      assert.isEmpty([...ada.of("rollback"), ...ada.of("error")])
    }))

  it("ends the older of two connections with one seat token on different servers", () =>
    withClients(way, async (open, running) => {
      const [one, other] = running.nodes.slice(-2)
      const join = { room: "table", seatToken: secret() }
      const older = await open(join, one).joined()
      const newer = await open(join, other).joined()
      assert.equal((await older.until(() => older.end, 5_000)).reason, "token")
      assert.deepEqual(await newer.act(add(1)), [{ status: "applied" }])
      assert.lengthOf(newer.state.players, 1)
    }))

  it("joins by code and by quick match, and keeps an account's seat", () =>
    withClients(
      way,
      async (open) => {
        const ada = await open({ unlisted: true, token: "ada" }).joined()
        const bo = await open({ code: ada.state.code!.toLowerCase(), token: "bo" }).joined()
        assert.equal(bo.state.room, ada.state.room)
        const [cy, di] = [open({ quickMatch: true, token: "cy" }), open({ quickMatch: true, token: "di" })]
        await cy.until(() => cy.state?.players.length === 2 && di.state?.room === cy.state.room)
        ada.drop()
        assert.deepEqual(await ada.act(add(1)), [{ status: "applied" }])
        const laptop = await open({ room: ada.state.room, token: "ada" }).joined()
        assert.equal(laptop.state.seat, ada.state.seat)
        assert.equal((await ada.until(() => ada.end)).reason, "token")
        for (const [join, reason] of [[{ token: "nobody" }, "auth"], [{ code: "AAA-AAA", token: "x" }, "no-room"]]) {
          const refused = open(join as object)
          assert.equal((await refused.until(() => refused.end)).reason, reason)
          assert.isNull(refused.state)
        }
      },
      Game,
      { onAuth: ({ token }) => token === "nobody" ? refuse("Unknown.") as never : { id: token! } }
    ))
})

it("names the field of an invalid message, and disconnects a client that sends many", () =>
  withClients("peers", async (open) => {
    const client = open(null)
    const join = { type: "join", seatToken: secret(), clientId: secret() }
    const fieldOf = async (message: object | string) => {
      const { length } = client.of("error")
      client.send(message)
      return (await client.until(() => client.of("error")[length])).field
    }
    const before: ReadonlyArray<readonly [object | string, string | null]> = [
      ["{", null],
      ["[]", "type"],
      ["null", "type"],
      [{ type: "ready", ready: true }, "type"]
    ]
    const joins: typeof before = [
      [{ ...join, clientId: undefined }, "clientId"],
      [{ ...join, seatToken: "short" }, "seatToken"],
      [{ ...join, quickmatch: true }, "quickmatch"],
      [{ ...join, color: "red" }, "color"],
      [{ ...join, room: "r", options: { size: 1 } }, "options"],
      [{ ...join, resume: { ticket: "abc", seq: 1, tick: 1 } }, "resume.ticket"]
    ]
    for (const [message, field] of joins) {
      const refused = open(null)
      refused.send(message)
      assert.deepEqual(
        [(await refused.until(() => refused.end)).reason, refused.of("error")[0]!.field],
        ["invalid", field]
      )
    }
    for (const [message, field] of before) assert.equal(await fieldOf(message), field, JSON.stringify(message))
    client.send(join)
    await client.joined()
    const after: typeof before = [
      [join, "type"],
      [{ type: "input" }, "input"],
      [{ type: "input", input: { held: "up" } }, "input.held"],
      [{ type: "actions", number: 0, since: 0, actions: [add(1)] }, "number"],
      [{ type: "actions", number: 1, since: 0, actions: [] }, "actions"]
    ]
    for (const [message, field] of after) assert.equal(await fieldOf(message), field, JSON.stringify(message))
    const results = await client.act(add(-1), add("one"), add("x".repeat(1_100)), add(2))
    assert.deepEqual(results.map(({ status }) => status), ["refused", "refused", "refused", "applied"])
    assert.equal(results[0]!.message, "No negative moves.")
    assert.include(results[1]!.message, "number")
    assert.include(results[2]!.message, "1024")
    client.send({ type: "input", input: { held: 5 } })
    await client.until(() => client.state.view.held === 5)
    for (let count = 0; count < 32; count++) client.send("?")
    assert.equal(await client.until(() => client.closedBy), "invalid")
  }))

it("treats null as an absent field, unless it is a value of the game", () => {
  const Nulls = game({
    State: Schema.Struct({ log: Schema.Array(Schema.NullOr(Schema.String)) }),
    setup: () => ({ log: [] }),
    moves: {
      pass: (state) => void state.log.push("pass"),
      say: move(Schema.Null, (state, text) => void state.log.push(text))
    }
  })
  return withClients("runners", async (open) => {
    const client = await open({ name: null, code: null, token: null, options: null, resume: null }).joined()
    const results = await client.act({ move: "pass", arg: null }, { move: "say", arg: null }, { move: "pass", arg: 0 })
    assert.deepEqual(results.map(({ status }) => status), ["applied", "applied", "refused"])
    assert.deepEqual([client.state.view.log, client.of("error")], [["pass", null], []])
    for (const join of [{ seatToken: null }, { misspelt: null }, { room: "replay--7" }]) {
      const refused = open(join)
      assert.include((await refused.until(() => refused.end)).message, join.room ? "reserved" : Object.keys(join)[0]!)
    }
  }, Nulls)
})

it("ends a session that cannot succeed, and frees the seat of a player who leaves", () =>
  withClients("peers", async (open) => {
    const reasonOf = async (client: JsonClient) => (await client.until(() => client.end)).reason
    assert.equal(await reasonOf(open({}, undefined, "2")), "version")
    assert.equal(await reasonOf(open({ gameVersion: 0 })), "outdated")
    const newer = open({ gameVersion: 7 })
    assert.include((await newer.until(() => newer.of("error")[0])).message, "version")
    newer.stop()
    assert.equal(await reasonOf(open({ room: "nowhere", create: false })), "no-room")
    assert.equal(await reasonOf(open({ room: "r", quickMatch: true })), "invalid")
    const players = [await open({}).joined(), await open({}).joined(), await open({}).joined()]
    assert.equal(await reasonOf(open({})), "full")
    const watcher = await open({ spectate: true }).joined()
    assert.deepInclude(watcher.state, { seat: null, privateView: null })
    assert.equal((await watcher.act(add(1)))[0]!.status, "refused")
    players[0]!.send({ type: "leave" })
    assert.equal(await reasonOf(players[0]!), "left")
    await watcher.until(() => watcher.state.players.length === 2, 2_000)
  }))

it("refuses a committed game", () =>
  withClients("committed", async (open) => {
    const client = open({})
    assert.match((await client.until(() => client.end)).message, /committed game/)
  }, Raftian))

slow(it)(
  "stays ready on another server, and pauses a match only while the program is frozen",
  () =>
    withClients("peers", async (open, _running, world) => {
      const ada = await open({ name: "Ada" }, "A").joined()
      ada.send({ type: "ready", ready: true })
      await ada.until(() => ada.state.players[0]!.ready)
      ada.drop()
      const bo = await open({ name: "Bo" }, "A").joined()
      await world.sleep(1_000)
      bo.send({ type: "ready", ready: true })
      await bo.until(() => bo.state.match!.stage === "playing")
      const { length } = bo.messages
      await world.sleep(2_000)
      assert.deepEqual(
        [...new Set(bo.messages.slice(length).map((one) => "state" in one && one.state.match!.stage))],
        ["playing"]
      )
      ada.isFrozen = true
      await bo.until(() => bo.state.match!.stage === "frozen", 2_000)
      ada.isFrozen = false
      await bo.until(() => bo.state.match!.stage === "playing", 6_000)
      assert.equal(ada.connections, 2)
    }, Pong)
)

slow(it)(
  "drops a client that keeps sending but does not read",
  () =>
    withClients("peers", async (open, _running, world) => {
      const [ada, bo] = [await open({}).joined(), await open({ spectate: true }).joined()]
      bo.answersPings = false
      for (let seconds = 0; bo.closedBy === null && seconds < 25; seconds++) {
        bo.send({ type: "ping" })
        await world.sleep(1_000)
      }
      assert.deepEqual([bo.closedBy, ada.closedBy], ["slow", null])
    })
)

it("gives a narrow link fewer states, but fresh ones and every event", () =>
  withClients("peers", async (open, _running, world) => {
    const [ada, bo] = [await open({}).joined(), await open({}).joined()]
    bo.bytesPerMs = 25
    await ada.act(add(0, 5_000))
    const ages = []
    for (let move = 1; move < 80; move++) {
      await ada.act(add(move))
      await world.sleep(100)
      ages.push(ada.state.tick - bo.state.tick)
    }
    assert.isAtMost(Math.max(...ages), 10, `${ages}`)
    // One state takes 12 s.
    await ada.act(add(80, 300_000))
    await ada.act(add(81, 1))
    await bo.until(() => bo.events.length === 82)
    assert.deepEqual(bo.events, Array.from({ length: 82 }, (_, move) => `all ${move}`))
    assert.equal(bo.connections, 1)
  }))

it("tells a player who returns to a server that lacks its latest play", () =>
  withClients("LAN", async (open, running, world) => {
    const ada = await open({ room: "table" }, "A").joined()
    await open({ room: "table" }, "B").joined()
    running.cut("A")
    await world.sleep(3_000)
    await ada.act(add(1))
    running.kill("A")
    await ada.until(() => ada.of("rollback").length > 0)
    assert.isEmpty(ada.state.view.moves)
  }))
