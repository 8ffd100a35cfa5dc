/** What operators and players learn about a cluster's health, in virtual time. */
import { Context, Effect, Logger, LogLevel, type Scope, Stream } from "effect"
import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { assert, it } from "vitest"
import { ConditionTimer } from "../../../../src/core/cluster/ConditionTimer.ts"
import * as Registry from "../../../../src/core/cluster/Registry.ts"
import * as RegistryEvents from "../../../../src/core/cluster/RegistryEvents.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { publicName } from "../../../../src/layers/server/gateway/GatewayView.ts"
import * as Monitoring from "../../../../src/layers/server/status/Monitoring.ts"
import * as Ink from "../../../../src/programs/cli/Ink.ts"
import * as StatusText from "../../../../src/programs/look/Status.ts"
import { RoomId } from "../../../../src/protocol/Ids.ts"
import type { Applicant, Command } from "../../../../src/protocol/Registry.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { RoomPlacement } from "../../../../src/services/cluster/RoomPlacement.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import * as Halt from "../../../../src/showcase/page/play/Halt.ts"
import { VirtualDatabase } from "../../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { fleet, settle, until } from "../fleet.ts"
import { logTo } from "./play.ts"

const run = (body: Effect.Effect<unknown, unknown, Scope.Scope>) =>
  VirtualTime.runSync(Logger.withMinimumLogLevel(body, LogLevel.Fatal))

it("the status, readiness and players' view follow the loss of runners and of the database", () =>
  run(Effect.gen(function*() {
    const database = new VirtualDatabase(yield* VirtualTime.clock, () => 1)
    const { gateway, runner } = yield* fleet((peerId) => database.layer(peerId))
    const [runners, door] = [yield* Effect.replicateEffect(runner(), 3), yield* gateway()]
    const view = Effect.flatten(Stream.runHead(Context.get(door.services, GameClient).cluster))
    const text = Effect.map(door.status, (status) => StatusText.formatStatus(status, Ink.plain))
    yield* settle(runners)
    const names = ["east", "north", "south", "west"]
    for (const name of names) yield* Context.get(door.services, RoomPlacement).open(RoomId.make(name), null)
    for (const { services } of [door, runners[0]]) {
      const { rooms } = Context.unsafeGet(services, NodeStatus)
      const list = yield* until(rooms!, (found) => found.rooms.length === names.length)
      assert.deepEqual([list.rooms.map(({ room }) => room), list.unanswered], [names, []])
    }

    yield* until(view, ({ servers }) => servers === "available")
    yield* runners[0].kill
    for (let i = 0; i < 20; i++) assert.equal((yield* Effect.delay(view, 250)).servers, "available")
    assert.match(yield* text, /is ready/)

    database.cuts.add([runners[2].peerId])
    yield* runners[1].kill
    const unavailable = yield* until(view, ({ servers }) => servers === "unavailable")
    assert.isNull(unavailable.host)
    assert.equal(Halt.ofCluster(unavailable)?.title, "The game servers are unavailable")
    assert.match(yield* text, /not ready: no reachable runner can use the cluster storage/)
    yield* until(runners[2].status, ({ sharding }) => sharding!.notReady?.startsWith("the storage is failing"))
    assert.lengthOf((yield* Context.get(door.services, NodeStatus).rooms!).unanswered, 1)
  })))

it("a takeover or a drain is one event, however many shards it moves", () => {
  let registry = Registry.empty
  const eventsOf = (command: Command) => {
    const before = registry
    registry = Registry.apply(before, command)
    return RegistryEvents.between(before, registry)
  }
  const textsOf = (command: Command) => eventsOf(command).map(({ text }) => text)
  for (const [joined, name] of ["a", "b"].entries()) {
    const applicant = {
      peerId: peerIdOf(joined),
      process: name,
      name,
      address: "10.0.0.1",
      port: joined + 1,
      group: "v1-1"
    }
    assert.deepEqual(textsOf({ _tag: "join", applicant: applicant as Applicant, joined, atMs: 1 }), ["runner joined"])
  }
  const shards = [0, 1, 2]
  assert.isEmpty(eventsOf({ _tag: "acquire", by: 1, shards }))
  const turn = registry.version
  assert.isEmpty(eventsOf({ _tag: "change", by: 1, changes: shards.map((shard) => ({ shard, turn, standby: 2 })) }))
  const protectedByB = registry
  assert.deepEqual(eventsOf({ _tag: "remove", by: 2, whom: 1, cause: "crash" }), [
    { level: "info", text: "runner left", notes: { runner: "a", runners: 1 } },
    { level: "warning", text: "shards taken over", notes: { from: "a", to: "b", shards: 3, cause: "crash", epoch: 5 } }
  ])
  const alone = registry
  assert.deepEqual(textsOf({ _tag: "say", by: 2, what: "leaving" }), ["runner left"])

  const joinAt = (port: number) => {
    const applicant = { peerId: peerIdOf(2), process: "c", name: "c", address: "10.0.0.1", port, group: "v1-1" }
    eventsOf({ _tag: "join", applicant: applicant as Applicant, joined: 2, atMs: 1 })
  }
  registry = alone
  joinAt(2)
  assert.deepEqual(textsOf({ _tag: "say", by: 2, what: "leaving" }), ["runner left"], "its own successor is no standby")

  registry = alone
  joinAt(3)
  const uncovered = registry
  const [, lost] = eventsOf({ _tag: "say", by: 2, what: "leaving" })
  assert.equal(lost.level, "warning")
  assert.match(lost.text, /no standby/)

  registry = uncovered
  eventsOf({ _tag: "say", by: 2, what: "draining" })
  assert.deepEqual(eventsOf({ _tag: "say", by: 2, what: "leaving" }).map(({ level }) => level), ["info", "info"])

  registry = protectedByB
  assert.deepEqual(textsOf({ _tag: "say", by: 1, what: "draining" }), ["runner draining"])
  assert.deepEqual(
    shards.map((shard) => textsOf({ _tag: "change", by: 1, changes: [{ shard, turn: turn + 1, standby: null }] })),
    [[], [], ["runner drained"]]
  )
})

it("players see a runner's name, but never its address", () => {
  const nameOf = (name: string, address: string) => publicName({ name, address, number: 3 })
  assert.equal(nameOf("Frankfurt", "10.0.0.1"), "Frankfurt")
  assert.equal(nameOf("10.0.0.1:43234", "10.0.0.1"), "Server 3")
  assert.equal(nameOf("[fd00::1]:43234", "fd00::1"), "Server 3")
})

it("a flood of events is cut short, and the next line counts the dropped ones", () => {
  const lines: Array<string> = []
  VirtualTime.runSync(
    Effect.gen(function*() {
      const log = yield* Monitoring.makeOperatorLog
      for (let i = 0; i < 300; i++) log({ level: "warning", text: "flood", notes: {} })
      yield* Effect.sleep("1 second")
      for (const text of ["next", "last"]) log({ level: "warning", text, notes: {} })
    }).pipe(logTo(lines))
  )
  assert.lengthOf(lines, 258)
  assert.match(lines.slice(-2).join("\n"), /next suppressed=44\n.*last$/)
})

it("a condition is reported once it has lasted, and its end only then", () => {
  const lasting = new ConditionTimer<string>(100)
  lasting.look(["short", "long"], 0)
  assert.deepEqual(lasting.look(["long"], 99), { began: [], ended: [] })
  assert.deepEqual(lasting.look(["short", "long"], 100), { began: ["long"], ended: [] })
  assert.deepEqual(lasting.look([], 150), { began: [], ended: ["long"] })
})

const hasPromtool = spawnSync("which", ["promtool"]).status === 0

it.skipIf(!hasPromtool)("the alert rules are valid, and fire and clear as expected (skipped without promtool)", () => {
  for (
    const args of [
      "check rules program/prometheus/alerts.yml",
      "test rules test/layers/server/signals/alerts.test.yml"
    ]
  ) {
    const { status, stderr, stdout } = spawnSync("promtool", args.split(" "), { encoding: "utf8" })
    assert.equal(status, 0, stdout + stderr)
  }
})

it("every alert is tested, and explained in the runbook", () => {
  const alerts = readFileSync("program/prometheus/alerts.yml", "utf8").match(/(?<=- alert: )\w+/g)!
  for (const file of ["test/layers/server/signals/alerts.test.yml", "docs/run-a-cluster.md"]) {
    assert.sameMembers([...new Set(readFileSync(file, "utf8").match(/Hostless[A-Z]\w+/g))], alerts, file)
  }
})
