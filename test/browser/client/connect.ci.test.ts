/** `connect` itself takes no clock, so these tests run three virtual nodes under fake timers instead of the matrix. */
import { Cause, Clock, Context, Duration, Effect, Exit, Layer, Logger, LogLevel, Schema, Scope } from "effect"
import { afterEach, assert, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest"
import {
  connect,
  type ConnectOptions,
  type Endpoint,
  reloadForUpdate,
  type StorageLike
} from "../../../src/browser/client/index.ts"
import { sourceOf } from "../../../src/core/network/admission/Source.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import * as SessionsServed from "../../../src/layers/clients/sessions/SessionsServed.ts"
import * as VirtualLan from "../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../src/layers/node/virtual/VirtualNode.ts"
import { Rejections } from "../../../src/services/clients/Rejections.ts"
import { Sessions } from "../../../src/services/clients/Sessions.ts"
import { Election } from "../../../src/services/Election.ts"
import { Supervisor } from "../../../src/services/node/Supervisor.ts"
import { Pong } from "../../../src/showcase/games/pong/Pong.ts"
import { notebook } from "../../layers/hosting/actions/notebook.ts"
import { slow } from "../../setup/slow.ts"

const game = notebook("tick")

const until = async (isDone: () => boolean): Promise<void> => {
  for (let waitedMs = 0; !isDone(); waitedMs += 20) {
    if (waitedMs > 60_000) assert.fail(`timed out waiting until ${isDone}`)
    await vi.advanceTimersByTimeAsync(20)
  }
}

const settled = async <A>(promise: Promise<A>): Promise<A> => {
  let isSettled = false
  void Promise.allSettled([promise]).then(() => isSettled = true)
  await until(() => isSettled)
  return promise
}

const run = <A>(effect: Effect.Effect<A>): Promise<A> => {
  const clock = Object.assign(Clock.make(), {
    unsafeCurrentTimeNanos: () => BigInt(Date.now()) * 1_000_000n,
    // Fake timers round down, so a fiber that waits for a deadline less than 1 ms away would never reach it.
    sleep: (duration: Duration.Duration) => Clock.make().sleep(Duration.millis(Math.ceil(Duration.toMillis(duration))))
  })
  return settled(Effect.runPromise(effect.pipe(Effect.withClock(clock), Logger.withMinimumLogLevel(LogLevel.None))))
}

const startNode = Effect.fnUntraced(function*(lan: VirtualLan.VirtualLan, played: AnyGame, rank: number) {
  const peerId = VirtualNode.peerIdOf(rank)
  const own = yield* Scope.make()
  const node = Layer.provideMerge(VirtualNode.layer(lan, { peerId, game: played }), Rejections.layer)
  const services = yield* Layer.buildWithScope(Layer.provideMerge(SessionsServed.layer, node), own)
  const kill = Effect.gen(function*() {
    if (!machine.isAlive) return
    machine.isAlive = false
    yield* lan.crash(peerId)
    // A process whose supervised fiber has failed hands nothing over.
    yield* Context.unsafeGet(services, Supervisor).ended("the test", Cause.die("killed"))
    yield* Scope.close(own, Exit.void)
  })
  const machine = { peerId, services, kill, isAlive: true }
  yield* Effect.addFinalizer(() => kill)
  return machine
})

type Machine = Effect.Effect.Success<ReturnType<typeof startNode>>

const endpointOf = (machine: Machine): Endpoint => ({
  address: machine.peerId,
  probe: async () => machine.isAlive ? "open" : null,
  open: (events) => {
    if (!machine.isAlive) return { send: () => {}, close: () => {} }
    setTimeout(events.opened, 1)
    const screen = Context.unsafeGet(machine.services, Sessions).attach({
      isOpen: () => true,
      bufferedBytes: () => 0,
      send: (body) => void setTimeout(events.message, 1, body.slice()),
      sendNewest: null,
      ask: () => {},
      end: () => void setTimeout(events.closed, 1, false)
    }, sourceOf("127.0.0.1"))
    return {
      send: (body) => void setTimeout(() => machine.isAlive && screen.receive(body), 1),
      close: () => void setTimeout(() => machine.isAlive && screen.gone(), 1)
    }
  }
})

const memory = (): StorageLike => {
  const items = new Map<string, string>()
  return { getItem: (name) => items.get(name) ?? null, setItem: (name, value) => void items.set(name, value) }
}

let scope: Scope.CloseableScope

const cluster = async <G extends AnyGame>(played: G) => {
  const lan = await run(Scope.extend(VirtualLan.make({ latencyMs: 2 }), scope))
  const nodes = await run(Scope.extend(Effect.forEach([3, 2, 1], (rank) => startNode(lan, played, rank)), scope))
  const host = nodes[0]!
  await run(Effect.sleep(2_500))
  await until(() =>
    nodes.every(({ services }) => Context.unsafeGet(services, Election).now().reign?.host === host.peerId)
  )
  const endpoints = nodes.map(endpointOf)
  const transport = { endpoints: async () => endpoints }
  const open = (options: Partial<ConnectOptions<G>> = {}) => settled(connect({ game: played, transport, ...options }))
  return { host, open, endpoints }
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"] })
  scope = Effect.runSync(Scope.make())
})

afterEach(async () => {
  await run(Scope.close(scope, Exit.void)).finally(() => vi.useRealTimers())
})

slow(it)("after a reload for an update, connect outwaits a node that is waiting for the others", async () => {
  const { endpoints: [node], open } = await cluster(game)
  const openLate = () => {
    const readyAtMs = Date.now() + 20_000
    const silent: Endpoint["open"] = () => ({ send: () => {}, close: () => {} })
    const late: Endpoint = { ...node!, open: (events) => (Date.now() < readyAtMs ? silent : node!.open)(events) }
    return open({ transport: { endpoints: async () => [late] } })
  }
  await expect(openLate()).rejects.toMatchObject({ reason: "unreachable" })
  vi.stubGlobal("window", { sessionStorage: memory() })
  onTestFinished(() => void vi.unstubAllGlobals())
  // The reload itself is not wanted here. A spy would put the fake timer back when a later file restores all mocks.
  const { setTimeout: fake } = globalThis
  globalThis.setTimeout = (() => 0) as never
  const reload = reloadForUpdate()
  globalThis.setTimeout = fake
  assert.equal(reload, "reloading")
  assert.equal((await openLate()).seat, 1)
})

describe("a connected room", () => {
  it("keeps the stored seat when a second client of the page takes it over", async () => {
    const [{ open }, storage] = [await cluster(game), memory()]
    const first = await open({ storage })
    first.onError(() => {})
    const second = await open({ storage })
    await until(() => first.seat === null)
    for (const room of [second, first]) room.close()
    assert.equal((await open({ storage })).seat, 1)
  })

  it("calls a subscriber at once only if it takes the values", async () => {
    const room = await (await cluster(game)).open()
    const calls: Array<unknown> = []
    room.subscribe(() => calls.push("plain"))
    room.subscribe(({ seat }) => calls.push(seat))
    void new Promise<unknown>((resolve) => room.subscribe(resolve)).then(() => calls.push("resolved"))
    await Promise.resolve()
    assert.deepEqual(calls, [1])
  })

  it("keeps its seat and applies each action once when its node, the host, dies", async () => {
    const { host, open } = await cluster(game)
    const room = await open({ name: "Ada" })
    const [{ epoch }, { players }] = [room.connection, room]
    const statuses = new Set<string>()
    room.subscribe(() => statuses.add(room.connection.status))
    await settled(room.moves.write({ note: 1 }))
    assert.deepEqual(room.view[1], [1])
    assert.strictEqual(room.players, players)
    const sent = Promise.all([2, 3, 4].map((note) => room.moves.write({ note })))
    await run(host.kill)
    await settled(sent)
    assert.deepEqual([room.seat, room.view[1]], [1, [1, 2, 3, 4]])
    assert.isAbove(room.connection.epoch, epoch)
    assert.includeMembers([...statuses], ["reconnecting", "connected"])
  })

  it("reports refused actions and names the field of a bad input", async () => {
    const room = await (await cluster(game)).open()
    await expect(settled(room.moves.write({ note: 7 }))).rejects.toMatchObject({
      reason: "refused",
      message: "7 is unlucky."
    })
    await expect(settled(room.moves.write({ note: 0.5 }))).rejects.toMatchObject({ reason: "invalid" })
    assert.throws(() => room.setInput({ note: 0.5 }), /note: Expected/)
    assert.throws(() => room.setInput({ note: 5, score: 1 } as never), /score: is unexpected/)
    // Vue and Svelte wrap their state in proxies.
    room.setInput(new Proxy({ note: 5 }, {}))
    await until(() => room.view["inputs"]?.[0] === 5)
    room.close()
    await expect(room.moves.write({ note: 1 })).rejects.toMatchObject({ reason: "cancelled" })
  })

  it("resumes a seat after a reload, spectates while the room is full, and changes rooms", async () => {
    const { open } = await cluster(game)
    const storage = memory()
    const before = await open({ storage, name: "Ada" })
    const [second] = [await open(), await open()]
    before.close()
    const ada = await open({ storage, autoJoin: false })
    assert.deepInclude(ada.players[0], { seat: 1, name: "Ada", self: true })
    await expect(open()).rejects.toMatchObject({ reason: "full" })

    const late = await open({ spectate: "if-full", name: "Bo" })
    await settled(late.moves.write({ note: 1 }))
    assert.deepEqual([late.seat, late.view["Bo"]], [null, [1]])
    await settled(second.join({ room: "Table 2" }))
    assert.deepEqual([second.id, second.seat], ["table-2", 1])
    await until(() => late.seat === 4)
    await settled(late.watch("empty"))
    assert.deepEqual([late.id, late.seat, late.players], ["empty", null, []])
  })

  it("warns about an option that it does not have", async () => {
    const { open } = await cluster(game)
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    await open({ name: "Ada", quickmatch: true } as object)
    assert.deepEqual(warn.mock.calls, [[`hostless: connect() has no option "quickmatch", so it is ignored.`]])
  })

  it("starts a match against a bot and draws interpolated frames", async () => {
    const { open } = await cluster(Pong)
    const room = await open({ room: "duel", options: { points: 3 }, track: () => ({ ball: [1, 2] }) })
    assert.throws(() => room.addBot("hrad" as "hard"), "easy, medium or hard, not hrad")
    room.addBot("easy")
    room.setReady()
    await until(() => room.match?.stage === "playing")
    assert.deepEqual(room.players.map(({ bot }) => bot), [false, true])
    const points: Array<unknown> = []
    room.onFrame((frame) => points.push(frame.points["ball"]))
    await until(() => points.length > 2)
    assert.deepEqual(points[2], [1, 2])
  })

  it("shows each seat its own private view, and a spectator none", async () => {
    const { open } = await cluster(notebook("tick", {
      View: Schema.Null,
      view: () => null,
      PrivateView: Schema.Array(Schema.Int),
      privateView: (notes, seat) => notes[seat] ?? []
    }))
    const [ada, bo, watcher] = [await open(), await open(), await open({ spectate: true })]
    await settled(Promise.all([ada.moves.write({ note: 1 }), bo.moves.write({ note: 2 })]))
    assert.deepEqual([ada.privateView, bo.privateView, watcher.privateView], [[1], [2], null])
  })

  it("explains why it cannot connect", async () => {
    const { host, open } = await cluster(game)
    await expect(open({ game: { ...game, name: "other" } })).rejects.toMatchObject({ reason: "game" })
    await expect(open({ game: { ...game, version: 2 }, timeoutMs: 500 })).rejects.toMatchObject({ reason: "version" })
    await expect(open({ color: "red" })).rejects.toMatchObject({ reason: "invalid" })
    for (const [admission, reason] of [["key", "key"], ["origin", "origin"], [null, "unreachable"]] as const) {
      const transport = { endpoints: async () => [{ ...endpointOf(host), probe: async () => admission }] }
      await expect(open({ transport })).rejects.toMatchObject({ reason })
      if (reason === "origin") await expect(open({ transport })).rejects.toThrow(/this client's origin.*GAME_ORIGIN/)
    }
  })
})
