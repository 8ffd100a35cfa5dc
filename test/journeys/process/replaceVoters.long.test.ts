/** Real runners whose machines are replaced or move, while players play. */
import { Effect, Exit, Scope } from "effect"
import { cpSync, readdirSync } from "node:fs"
import { assert, onTestFinished, test } from "vitest"
import * as Crowd from "../../../src/programs/measure/bench/cluster/Crowd.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import type { VotersStatus } from "../../../src/protocol/Voters.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, Run, run, temporaryDirectory } from "./nodes.ts"

const linkPort = "23941"
const withinMs = 90_000

const start = async (role: string, address: string, ...args: ReadonlyArray<string>) => {
  const process = new Run([role, "--ip", address, "--http-port", "0", ...args], relaxed())
  const page = await process.firstLine()
  const until = (what: string, holds: (status: Status) => unknown) =>
    eventually(what, async () => {
      const status = await fetch(new URL("api/status", page)).then((response) => response.json() as Promise<Status>)
        .catch(() => null)
      return status !== null && holds(status) ? status : null
    }, { timeoutMs: withinMs })
  return { address, process, page, until, ready: () => until(`${address} is ready`, (now) => now.sharding!.isReady) }
}

const runner = (address: string, list: ReadonlyArray<string>, dataDir = temporaryDirectory(), ...args: Array<string>) =>
  start(
    "runner",
    address,
    "--link-port",
    linkPort,
    "--data-dir",
    dataDir,
    "--storage",
    `raft:${list.map((one) => `${one}:${linkPort}`)}`,
    ...args
  )

const seatsOf = ({ players }: Status) => players.map(({ name, room, seat }) => `${room} ${seat} ${name}`).sort()

test("all three voters are replaced by new machines, and no player notices", async () => {
  const lan = new Lan()
  const first = [lan.nextAddress(), lan.nextAddress(), lan.nextAddress()]
  const voters = await Promise.all(first.map((address) => runner(address, first)))
  const gateway = await start("gateway", lan.nextAddress(), "--peer", `${first[0]}:${linkPort}`)
  for (const one of [...voters, gateway]) await one.ready()
  const scope = Effect.runSync(Scope.make())
  onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
  const { account, witnesses } = await Effect.runPromise(Scope.extend(Crowd.make([gateway.page], 6, 2), scope))
  const before = await gateway.until("twelve players", ({ players }) => players.length === 12)

  for (const [index, old] of [...voters].entries()) {
    const next = await runner(lan.nextAddress(), voters.map(({ address }) => address))
    voters[index] = next
    for (const one of voters) await one.ready()
    // The second machine has died before it is replaced. The others are retired afterwards.
    if (index === 1) await old.process.kill()
    const { code, stderr, stdout } = await run(["voters", "replace", "--url", next.page, old.address, next.address])
    assert.strictEqual(code, 0, stderr)
    assert.include(stdout, `${next.address}:`)
    assert.notInclude(stdout, `${old.address}:`)
    if (index !== 1) {
      old.process.signal("SIGTERM")
      await old.process.end(withinMs)
    }
    for (const one of voters) {
      await one.until("three runners", ({ sharding }) => sharding!.isReady && sharding!.runners.length === 3)
    }
  }

  const [acknowledged, sinceMs] = [account.acknowledged, performance.now()]
  await eventually(
    "play in every room",
    async () => account.acknowledged > acknowledged + 24 && witnesses.every(({ atMs }) => atMs > sinceMs) || null,
    { timeoutMs: withinMs }
  )
  const after = await gateway.until("three voters", ({ sharding }) => sharding!.voters?.survives === 1)
  assert.sameMembers(
    after.sharding!.voters!.members.map(({ address }) => address),
    voters.map(({ address }) => `${address}:${linkPort}`)
  )
  assert.deepStrictEqual(seatsOf(after), seatsOf(before))
  assert.deepInclude(account, { undone: 0, disputed: 0, disconnected: 0, ticksLost: [] })
}, 300_000)

test("a runner keeps its data at a new address, whatever the cluster's name, and refuses another cluster", async () => {
  const lan = new Lan()
  const [here, there, elsewhere] = [lan.nextAddress(), lan.nextAddress(), lan.nextAddress()]
  const [dataDir, named] = [temporaryDirectory(), ["--cluster", "協".repeat(48)]]
  const votersOf = async (one: Awaited<ReturnType<typeof runner>>) => (await one.ready()).sharding!.voters!
  const original = await runner(here, [here], dataDir, ...named)
  const other = await runner(elsewhere, [elsewhere], undefined, ...named)
  const [before, foreign] = [await votersOf(original), await votersOf(other)]
  await original.process.kill()
  const moved = await runner(there, [there, elsewhere], dataDir, ...named)
  const after = await votersOf(moved)
  assert.deepStrictEqual([after.cluster, after.members.map(({ id }) => id)], [before.cluster, [before.members[0]!.id]])
  assert.lengthOf(readdirSync(dataDir), 1)
  for (const { process } of [moved, other]) {
    const namesBoth = (line: string) => [before, foreign].every(({ cluster }) => line.includes(cluster.slice(0, 8)))
    await eventually("a refusal", async () => process.stderr.split("\n").some(namesBoth) || null, {
      timeoutMs: withinMs
    })
    assert.isTrue(process.running)
  }
}, 300_000)

const command = (page: string, verb: string, ...args: ReadonlyArray<string>) =>
  run(["voters", verb, "--url", page, ...args])

test("the command refuses bad requests, and a restarted runner finds voters that are not in its list", async () => {
  const lan = new Lan()
  const [a, b, c, dataDir] = [lan.nextAddress(), lan.nextAddress(), lan.nextAddress(), temporaryDirectory()]
  const [first, second, third] = await Promise.all([runner(a, [a]), runner(b, [a]), runner(c, [a], dataDir)])
  const gateway = await start("gateway", lan.nextAddress(), "--peer", `${a}:${linkPort}`)
  for (const one of [first, second, third, gateway]) await one.ready()
  for (
    const [args, reason] of [
      [["add", "nobody"], /reaches no runner "nobody"/],
      [["add", ""], /name, its IP address/],
      [["remove", b], /is not a voter/],
      [["remove", a], /is the last voter/],
      [["replace", a, a], /is already a voter/]
    ] as const
  ) {
    const [verb, ...names] = args
    const { code, stderr } = await command(gateway.page, verb, ...names)
    assert.notStrictEqual(code, 0)
    assert.match(stderr, reason)
  }
  assert.include((await command(gateway.page, "add", b)).stdout, `${b}:`)
  assert.notInclude((await command(second.page, "remove", a)).stdout, `${a}:`)
  await eventually(
    "the stored addresses",
    async () => readdirSync(dataDir).some((one) => one.endsWith(".json")) || null
  )
  for (const { process } of [first, third]) {
    process.signal("SIGTERM")
    await process.end(withinMs)
  }
  const again = await runner(c, [a], dataDir)
  await again.ready()
  const { members } = JSON.parse((await command(again.page, "list", "--json")).stdout) as VotersStatus
  assert.deepStrictEqual(members.map(({ address }) => address), [`${b}:${linkPort}`])
}, 300_000)

test("a copy of one voter's data restores the cluster and its rooms on another machine", async () => {
  const lan = new Lan()
  const [list, there] = [[lan.nextAddress(), lan.nextAddress(), lan.nextAddress()], lan.nextAddress()]
  const [dataDir, backup] = [temporaryDirectory(), temporaryDirectory()]
  const all = await Promise.all(list.map((address, at) => runner(address, list, at === 0 ? dataDir : undefined)))
  const gateway = await start("gateway", lan.nextAddress(), "--peer", `${list[1]}:${linkPort}`)
  for (const one of [...all, gateway]) {
    await one.until("three runners", ({ sharding }) => sharding!.isReady && sharding!.runners.length === 3)
  }
  const scope = Effect.runSync(Scope.make())
  onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
  await Effect.runPromise(Scope.extend(Crowd.make([gateway.page], 1, 3), scope))
  const before = await gateway.until(
    "three players",
    ({ players }) => players.filter((one) => one.lastInput > 4).length === 3
  )
  all[0]!.process.signal("SIGTERM")
  await all[0]!.process.end(withinMs)
  cpSync(dataDir, backup, { recursive: true })
  for (const { process } of [...all.slice(1), gateway]) await process.kill()

  const { cluster } = before.sharding!.voters!
  const restored = await runner(there, [there], backup, "--recover", cluster.slice(0, 8))
  const entrance = await start("gateway", lan.nextAddress(), "--peer", `${there}:${linkPort}`)
  for (const one of [restored, entrance]) await one.ready()
  // One player returns, which wakes the room.
  await Effect.runPromise(Scope.extend(Crowd.make([entrance.page], 1, 1), scope))
  const after = await restored.until("three players", ({ players }) => players.length === 3)
  assert.sameMembers(seatsOf(after), seatsOf(before))
  assert.notStrictEqual(after.sharding!.voters!.cluster, cluster)
}, 300_000)
