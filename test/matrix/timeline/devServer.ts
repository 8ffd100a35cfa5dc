/** Dev nodes in virtual time, with the inspector's calls and a way to edit their rules. */
import { Effect, Layer } from "effect"
import { withSource } from "../../../src/core/host/faults/Revision.ts"
import type { AnyGame } from "../../../src/entries/games.ts"
import { DevRooms } from "../../../src/layers/http/inspection/DevRooms.ts"
import * as InspectorCalls from "../../../src/layers/http/inspection/InspectorCalls.ts"
import * as VirtualLan from "../../../src/layers/node/virtual/VirtualLan.ts"
import { following } from "../../../src/programs/rules/Reloading.ts"
import type { ControlAnswer, ControlName, ControlRequest, Inspection } from "../../../src/protocol/Inspection.ts"
import type { ServerHooks } from "../../../src/server/index.ts"
import { Rooms } from "../../../src/services/clients/Rooms.ts"
import { CurrentGame } from "../../../src/services/host/CurrentGame.ts"
import { promise, type World } from "../../layers/tab/evenings/World.ts"
import { Cuts } from "../harness/Cuts.ts"
import type { Driver } from "../harness/Driver.ts"
import { nodes } from "../harness/nodes.ts"
import { Processes } from "../harness/Processes.ts"
import { roomName, Running } from "../harness/Running.ts"
import { modes } from "../modes.ts"
import { story } from "../ways.ts"

export class Inspector {
  constructor(readonly running: Running, readonly world: World, readonly devs = new Map<string, DevRooms>()) {}

  readonly inspect = (request: object = {}): Promise<Inspection> => this.call("backend/inspect", request)

  /** Returns once the pages have had the time to show the result. */
  readonly control = async <Name extends ControlName>(name: Name, request: Partial<ControlRequest<Name>> = {}) => {
    const answer = await this.call<ControlAnswer<Name>>(`dev/${name}`, request)
    await this.world.sleep(250)
    return answer
  }

  private async call<A>(path: string, request: object): Promise<A> {
    const { devs, running, world } = this
    const node = devs.size === 0 ? running.nodes.at(-1)! : await running.host("main")
    const result = await promise(
      world,
      InspectorCalls.make(running.service(node, Rooms)).pipe(
        Effect.flatMap((calls) => calls[`POST /api/${path}`]!({ id: roomName, ...request })),
        Effect.provideService(CurrentGame, running.service(node, CurrentGame)),
        Effect.provide(devs.get(node)?.layer ?? Layer.empty),
        Effect.either
      )
    )
    if (result._tag === "Left") throw new Error(`${result.left.reason}: ${result.left.detail}`)
    return result.right as A
  }
}

/** Replaces the rules on all nodes, and returns the notices. */
type Edit = (game: AnyGame) => Promise<string>

export const devStory = (
  first: AnyGame,
  hooks: ServerHooks | null,
  tell: (inspector: Inspector, edit: Edit, logs: ReadonlyArray<string>) => Promise<void>,
  seed = 1
): Promise<void> =>
  story("LAN", first, null, async (_, world, logs) => {
    let edits = 0
    const signed = (rules: AnyGame, digest = `${edits}`): AnyGame => withSource(rules, () => ({ digest }))
    let now = signed(first)
    const game = following(first, () => now, (message) => new Error(message))
    const [cuts, devs] = [new Cuts(), new Map<string, DevRooms>()]
    const processes = new Processes(world, await promise(world, VirtualLan.make({ latencyMs: 2 })), cuts)
    const start = processes.start.bind(processes)
    processes.start = (node, options) =>
      start(node, {
        ...options,
        layerOf: (thread) => Layer.provideMerge(options.layerOf(thread), devs.get(node)!.layer)
      })
    const plain = nodes(processes, modes.LAN)
    const driver: Driver = {
      ...plain,
      start: (node, release) => {
        devs.set(node, new DevRooms({ quietly: (run) => run() }))
        return plain.start!(node, { ...release, game: devs.get(node)!.measured(game) })
      }
    }
    const running = new Running(world, driver, cuts, { game: first, hooks })
    await running.start("A", "B", ...first.ordering === "committed" ? ["C"] : [])
    await running.settle()
    await tell(new Inspector(running, world, devs), async (next) => {
      edits++
      now = signed(next)
      const reruns = await promise(world, Effect.forEach(running.nodes, (node) => devs.get(node)!.rerun))
      await world.sleep(250)
      return reruns.flat().find(({ room }) => room === roomName)?.notice ?? ""
    }, logs)
    const complaint = logs.find((line) => /disputes|desync|differs|rollback/i.test(line))
    if (complaint !== undefined) throw new Error(`diverged: ${complaint}`)
  }, { nodes: [], limitMs: 90_000, seed })
