/** `GameClientRemote` in rooms that send no views: suspended ones and idle ones. */
import { Context, Effect, Layer, Schema, Stream } from "effect"
import { assert, it } from "vitest"
import type { Fault } from "../../../src/core/client/session/State.ts"
import { type AnyGame, game, move } from "../../../src/entries/games.ts"
import * as VirtualClients from "../../../src/layers/node/virtual/VirtualClients.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { mainRoom, type SeatToken } from "../../../src/protocol/Ids.ts"
import { GameClient, type ShownView } from "../../../src/services/clients/GameClient.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import type { Running } from "../../matrix/harness/Running.ts"
import { story } from "../../matrix/ways.ts"
import { promise, type World } from "../tab/evenings/World.ts"

/** `arm` sets a timer, which fails unless the rules are fixed. */
const notesWith = (isFixed: boolean): AnyGame =>
  game({
    name: "notes",
    State: Schema.Struct({ notes: Schema.Array(Schema.String) }),
    setup: () => ({ notes: [] }),
    moves: {
      note: move(Schema.String, (state, text) => void state.notes.push(text)),
      arm: (_, ctx) => ctx.after(100, "ring")
    },
    timers: {
      ring: isFixed ? (state) => void state.notes.push("rung") : () => assert.fail("a bug")
    }
  } as never)

const withPlayer = (tell: (player: Player, running: Running, world: World) => Promise<void>): Promise<void> =>
  story("LAN", notesWith(false), null, async (running, world) => {
    await tell(await promise(world, sit(running, world)), running, world)
  }, { nodes: ["A", "B"], release: { hasClientPort: true } })

const sit = Effect.fnUntraced(function*(running: Running, world: World) {
  const { cluster } = running.service("A", ClusterConfig)
  const games = { notes: running.release.game }
  const layer = VirtualClients.layer(running.servers.lan, { machine: peerIdOf(20), cluster, games })
  const client = Context.get(yield* Layer.build(layer), GameClient)
  const profile = { name: "Ada", color: "#e8503a" }
  const held = yield* client.take(mainRoom, { token: "a".repeat(32) as SeatToken, profile })
  const views: Array<ShownView> = []
  const faults: Array<Fault | null> = []
  const ends: Array<unknown> = []
  yield* client.follow(mainRoom, (shown) => views.push(shown), (fault) => faults.push(fault))
  yield* Effect.forkScoped(Effect.catchAll(Stream.runDrain(held.seats), (end) => Effect.sync(() => ends.push(end))))
  const send = (name: string, arg?: string) => promise(world, held.action({ move: name, ...arg && { arg } }))
  const suspend = async (): Promise<void> => {
    await send("note", "before")
    await send("arm")
    await world.sleep(3_000)
    assert.deepEqual([faults, ends], [[{ kind: "suspended", canRestart: true }], []])
  }
  const standing = () => [held.within(views.at(-1)!), views.at(-1)!.view.game, faults.at(-1), ends]
  return { client, send, standing, suspend, views }
})

type Player = Effect.Effect.Success<ReturnType<typeof sit>>

it("shows a suspended room as suspended, and continues in its seat after the fix", () =>
  withPlayer(async ({ client, send, standing, suspend }, running, world) => {
    await suspend()
    const late: Array<Fault | null> = []
    await promise(world, client.follow(mainRoom, () => {}, (fault) => late.push(fault)))
    assert.equal(late[0]?.kind, "suspended")
    await running.redeploy({ game: notesWith(true) })
    await world.sleep(3_000)
    await send("note", "after")
    assert.deepEqual(standing(), [1, { notes: ["before", "rung", "after"] }, null, []])
  }))

it("restarts a suspended room", () =>
  withPlayer(async ({ client, send, standing, suspend }, _, world) => {
    await suspend()
    await promise(world, client.restart(mainRoom))
    await world.sleep(1_000)
    await send("note", "after")
    assert.deepEqual(standing(), [1, { notes: ["after"] }, null, []])
  }))

it("lets an idle room idle, also after a failover", () =>
  withPlayer(async ({ send, standing, views }, running, world) => {
    const staysQuiet = async (): Promise<void> => {
      await world.sleep(3_000)
      const { length } = views
      await world.sleep(10_000)
      assert.lengthOf(views, length)
    }
    await send("note", "before")
    await staysQuiet()
    await running.killHost(mainRoom)
    await staysQuiet()
    await send("note", "after")
    assert.deepEqual(standing(), [1, { notes: ["before", "after"] }, undefined, []])
  }))
