/** Runs the same load and kills against Colyseus, with its Redis presence and driver. */
import { Effect, Exit, Random, Scope } from "effect"
import { fileURLToPath } from "node:url"
import * as ChildNode from "../../src/programs/cli/ChildNode.ts"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as AskedProcess from "../../src/programs/measure/bench/hosted/AskedProcess.ts"
import * as Others from "../../src/programs/measure/bench/hosted/Others.ts"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"
import { seat } from "./Crowd.ts"
import { cores } from "./Rounds.ts"

/** A room that has been silent for this long after a kill counts as lost. */
const goneAfterMs = 3_000

const redis = Effect.gen(function*() {
  const port = yield* Random.nextIntBetween(20_000, 30_000)
  const child = yield* ChildNode.start(["redis-server", "--bind", "127.0.0.1", "--port", `${port}`, "--save", ""])
  yield* Effect.async<void, BenchError>((resume) => {
    const fail = () =>
      resume(new BenchError({ detail: "--beside colyseus needs Redis, which did not start. Install redis-server." }))
    child.once("error", fail).once("exit", fail).stdout!.on(
      "data",
      (said) => /Ready to accept/.test(said) && resume(Effect.void)
    )
  })
  return { pid: child.pid!, url: `redis://127.0.0.1:${port}` }
})

export const measure = Effect.fnUntraced(
  function*(
    { kill, players, rooms, runners, seconds }: Record<"kill" | "players" | "rooms" | "runners" | "seconds", number>
  ) {
    const { playersAt } = yield* Others.find("colyseus")
    const { pid, url } = yield* redis
    const start = Effect.flatMap(
      AskedProcess.start<{ port: number; rooms: number }>("a Colyseus server", [
        fileURLToPath(Others.fileOf("/colyseusServer.mjs")),
        "gather",
        `${players}`,
        "60",
        url
      ]),
      (server) => Effect.map(server.ask, ({ port }) => ({ ...server, port }))
    )
    const servers = yield* Effect.replicateEffect(start, runners)
    const open = Effect.fnUntraced(function*(port: number) {
      const room = { heardAtMs: 0, scope: yield* Scope.fork(yield* Effect.scope, { _tag: "Sequential" }) }
      const connect = playersAt(port)
      const listener = {
        took: () => room.heardAtMs = performance.now(),
        applied: () => {}
      }
      yield* Scope.extend(Effect.replicateEffect(seat(() => connect(0, 0, listener)), players), room.scope)
      return room
    })
    const all = yield* Effect.replicateEffect(open(servers[0]!.port), rooms)
    const cpuCores = yield* Effect.delay(cores([pid, ...servers.map((server) => server.pid)], seconds), seconds * 1_000)
    const counts = { roomsOfKilled: 0, roomsGone: 0 }
    for (let turn = 0; turn < kill; turn++) {
      Figures.progress(turn, kill, "Colyseus")
      const victim = servers[turn % runners]!
      counts.roomsOfKilled += (yield* victim.ask).rooms
      process.kill(victim.pid, "SIGKILL")
      const replacement = yield* Effect.delay(start, goneAfterMs)
      servers[turn % runners] = replacement
      for (const room of all.filter(({ heardAtMs }) => performance.now() - heardAtMs > goneAfterMs)) {
        counts.roomsGone++
        yield* Scope.close(room.scope, Exit.void)
        all[all.indexOf(room)] = yield* open(replacement.port)
      }
    }
    return { cpuCores, ...counts }
  },
  Effect.scoped
)
