/** Servers and thin clients: real processes on loopback, as users start them. */
import { afterEach, assert, describe, it } from "vitest"
import type { RoomSummary } from "../../../src/protocol/Session.ts"
import { rarely } from "../../setup/slow.ts"
import { soaked } from "../../setup/soak.ts"
import { stopwatch } from "./machine.ts"
import {
  agreed,
  eventually,
  Lan,
  type RealNode,
  type Run,
  settled,
  split,
  type StartOptions,
  untilAll
} from "./nodes.ts"

/** A line of `join --ui none`. */
interface Told {
  readonly atMs: number
  readonly epoch: number
  readonly seat: number | null
  readonly stage: string
  readonly round: number
  readonly winner: number | null
}

const toldBy = ({ stdout }: Run): ReadonlyArray<Told> =>
  stdout.split("\n").slice(0, -1).map((line) => JSON.parse(line) as Told)

const until = (what: string, sitters: ReadonlyArray<Run>, holds: (told: Told) => boolean, timeoutMs = 60_000) =>
  eventually(what, async () => {
    const found = sitters.map((sitter) => toldBy(sitter).find(holds))
    return found.every((told) => told !== undefined) ? found : null
  }, { timeoutMs }).catch(async (cause) => {
    const statuses = await Promise.all(lan?.nodes.map((node) => node.tryStatus()) ?? [])
    const known = statuses.map((status) => JSON.stringify([status?.reigns, status?.rooms, status?.players]))
    const said = sitters.map(({ stderr, stdout }) => stdout + stderr)
    throw new Error(`${what}:\n${[...said, ...known].join("\n")}`, { cause })
  })

const points = soaked(1, 2)
const four = ["--room", "four", "--set", "seats=4", "--set", `points=${points}`]

/** The current test's network. */
let lan: Lan | null = null

describe("a cluster of servers", () => {
  afterEach(async () => {
    await Promise.all(lan?.nodes.map((node) => node.kill()) ?? [])
  })

  const serve = async (many: number, options: (n: number) => StartOptions = () => ({})) => {
    const net = lan = new Lan()
    const servers: Array<RealNode> = []
    for (let n = 0; n < many; n++) servers.push(await net.start({ command: ["serve"], ...options(n) }))
    return { net, servers }
  }

  /** Two bot players, and two idle players that report what they see. */
  const players = (net: Lan, { args = [], ...rest }: StartOptions = {}) => {
    const sitters = [1, 2].map(() => net.join({ args: [...four, "--ui", "none", ...args], ...rest }))
    const bots = [1, 2].map(() => net.join({ args: [...four, "--ui", "bot", ...args], ...rest }))
    return { sitters, all: [...sitters, ...bots] }
  }

  const end = (runs: ReadonlyArray<Run>) => Promise.all(runs.map((run) => run.kill()))

  rarely(() => {
    it("is discovered, and four players start within a frame or two, finish a match and play a rematch", async () => {
      const { net, servers } = await serve(3)
      const [status] = await untilAll("the highest to host", servers, settled)
      assert.strictEqual(status!.shape, "cluster")
      const { all, sitters } = players(net)
      const watching = stopwatch()
      const began = await until("the match", sitters, ({ round, stage }) => stage === "playing" && round === 1)
      const apartMs = Math.abs(began[0]!.atMs - began[1]!.atMs)
      watching.within("between the starts of a match on two screens", apartMs, 100)
      // If the match waited for a player, it counts down again.
      await eventually("the room on the list", async () => {
        const listed = JSON.parse((await net.rooms("--json")).stdout) as ReadonlyArray<RoomSummary>
        const four = listed.find(({ room }) => room === "four")
        assert.deepInclude(four, { seatsMax: 4 })
        return four!.players === 4 && four!.stage === "playing" || null
      })
      await eventually("the room in the table", async () => {
        const { stdout } = await net.rooms()
        return new RegExp(`^ {2}four +4 of 4 +[a-z]+ +.*points=${points}.* hostless join .*--room four$`, "m").test(
          stdout
        ) || null
      })
      const won = await until("a winner", sitters, ({ round, winner }) => round === 1 && winner !== null, 120_000)
      assert.strictEqual(won[0]!.winner, won[1]!.winner)
      await until("the rematch", sitters, ({ round, stage }) => round === 2 && stage === "playing")
      const rooms = (await servers[0]!.status()).rooms
      assert.deepInclude(rooms.find(({ room }) => room === "four"), { game: "pong", seats: 4 })
      await end(all)
    })
  })

  it("loses its leader during a rally and continues, with the same seats and no rollback", async () => {
    const { net, servers } = await serve(3, () => ({ args: ["--no-preempt"] }))
    const { all, sitters } = players(net)
    const began = await until("the match", sitters, ({ stage }) => stage === "playing")
    const { host, others } = split(servers, await untilAll("one host", servers, agreed))
    const scores = async (of: RealNode) =>
      Object.fromEntries((await of.status()).players.map(({ score, seat }) => [seat, score]))
    const before = await scores(others[0]!)
    const epoch = toldBy(sitters[0]!).at(-1)!.epoch
    await host.kill()
    const after = await until("play", sitters, (told) => told.epoch > epoch && told.stage === "playing")
    assert.deepStrictEqual(after.map(({ seat }) => seat), began.map(({ seat }) => seat))
    for (const status of await untilAll("one host again", others, agreed)) {
      assert.strictEqual(status.counters.regressions, 0)
      assert.strictEqual(status.counters.inputsDisputed, 0)
      assert.strictEqual(status.players.filter(({ away }) => !away).length, 4)
    }
    const now = await scores(others[0]!)
    if (toldBy(sitters[0]!).at(-1)!.round === began[0]!.round) {
      for (const [seat, score] of Object.entries(before)) assert.isAtLeast(now[seat]!, score)
    }
    // A player's program is killed and restarted.
    const { spawnargs } = sitters[0]!.child
    const name = spawnargs[spawnargs.indexOf("--name") + 1]!
    await sitters[0]!.kill()
    const again = net.join({ name, args: [...four, "--ui", "none"] })
    const [back] = await until("the seat", [again], ({ seat }) => seat !== null)
    const backMs = back!.atMs - performance.timeOrigin - again.startedAt
    // The minimum time that a seat is kept. An overloaded machine takes longer to start a program.
    if (backMs < 10_000) assert.strictEqual(back!.seat, began[0]!.seat)
    await end([again, ...all])
  })

  rarely(() => {
    it("works without broadcast, using explicit addresses", async () => {
      // Each broadcasts to its own port, where nobody listens.
      const control = (n: number) => 31_000 + n
      const { net, servers } = await serve(2, (n) => ({
        discoveryPort: 30_100 + n,
        args: [
          "--control-port",
          String(control(n)),
          ...(n === 0 ? [] : ["--peer", `${lan!.nodes[0]!.address}:${control(0)}`])
        ]
      }))
      await untilAll("the highest to host", servers, settled)
      const place = /players: (\S+)/.exec(servers[1]!.stdout)![1]!
      const { all, sitters } = players(net, { discoveryPort: 30_199, args: ["--peer", place] })
      await until("the match", sitters, ({ stage }) => stage === "playing")
      await end(all)
    })
  })

  it("that does not exist is waited for with advice, and is not listed", async () => {
    const net = lan = new Lan()
    const waiting = net.join({ args: ["--ui", "none"] })
    const { code, stderr } = await net.rooms()
    assert.strictEqual(code, 1)
    assert.match(stderr, /No server of .* answered within .* Start one with "hostless serve"/)
    await eventually("advice", async () => waiting.stderr.includes("hostless serve") || null)
    assert.isTrue(waiting.running)
    await waiting.kill()
  })

  it("reports invalid requests", async () => {
    const { net, servers } = await serve(1)
    await untilAll("a host", servers, (status) => status.role === "host")
    const odd = net.join({ args: ["--ui", "none", "--set", "seats=9"] })
    assert.strictEqual((await odd.end(20_000)).code, 1)
    assert.include(odd.stderr, "seats=2")
    const late = net.join({ args: ["--ui", "none", "--set", "seats=4"] })
    assert.strictEqual((await late.end(20_000)).code, 1)
    assert.include(late.stderr, "Room main is already open with seats=2")
    const long = net.join({ name: "x".repeat(25), args: ["--ui", "none"] })
    assert.strictEqual((await long.end(20_000)).code, 1)
    assert.include(long.stderr, "1 to 24 printable characters")
    const blind = net.join({ args: ["--ui", "terminal"] })
    assert.strictEqual((await blind.end(20_000)).code, 1)
    assert.include(blind.stderr, "--ui bot")
  })
})
