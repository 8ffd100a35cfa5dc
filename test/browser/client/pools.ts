/** Pools of one runner and one gateway, each with its own version of a game, behind the public client. */
import { Context, Effect, Layer, Scope } from "effect"
import { connectIn } from "../../../src/browser/client/connect.ts"
import type { ConnectOptions } from "../../../src/browser/client/ConnectOptions.ts"
import type { Endpoint } from "../../../src/browser/client/index.ts"
import { sourceOf } from "../../../src/core/network/admission/Source.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import * as SessionsServed from "../../../src/layers/clients/sessions/SessionsServed.ts"
import { Rejections } from "../../../src/services/clients/Rejections.ts"
import { Sessions } from "../../../src/services/clients/Sessions.ts"
import { Drain } from "../../../src/services/cluster/Drain.ts"
import { fleet } from "../../layers/server/fleet.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { Thread, World } from "../../layers/tab/evenings/World.ts"

const start = async (world: World) => {
  const promise = <A>(effect: Effect.Effect<A, unknown, Scope.Scope>) =>
    new Promise<A>((resolve, reject) => {
      const kept = Effect.flatMap(Scope.make(), (scope) => Scope.extend(effect, scope))
      world.fork(Effect.match(kept, { onSuccess: resolve, onFailure: reject }))
    })
  const machines = await promise(fleet())

  const pool = async (game: AnyGame) => {
    const [runner, gateway] = [await promise(machines.runner(game)), await promise(machines.gateway(game))]
    const served = Layer.build(Layer.provide(SessionsServed.layer, Rejections.layer))
    const screens = Context.get(await promise(gateway.run(served)), Sessions)
    const hangUps = new Set<() => void>()
    const endpoint: Endpoint = {
      address: gateway.peerId,
      probe: async () => "open",
      open: (events) => {
        const carry = (deliver: () => void) => void world.after(5, deliver)
        carry(events.opened)
        hangUps.add(() => events.closed(false))
        const screen = screens.attach({
          isOpen: () => true,
          bufferedBytes: () => 0,
          send: (body) => ((copy) => carry(() => events.message(copy)))(body.slice()),
          sendNewest: null,
          ask: () => carry(() => screen.heard()),
          end: () => carry(() => events.closed(false))
        }, sourceOf("127.0.0.1"))
        return { send: (body) => carry(() => screen.receive(body)), close: () => carry(screen.gone) }
      }
    }
    await world.sleep(3_000)
    return {
      endpoint,
      gateway,
      drain: () => promise(Context.get(runner.services, Drain).begin),
      hangUp: () => hangUps.forEach((hangUp) => hangUp())
    }
  }

  const join = (game: AnyGame, at: () => ReadonlyArray<{ endpoint: Endpoint }>, options?: Partial<ConnectOptions>) => {
    const transport = { endpoints: async () => at().map(({ endpoint }) => endpoint) }
    return connectIn({ game, transport, storage: new WebStorage(), ...options }, null, new Thread(world).clock)
  }
  return { join, lan: machines.lan, pool, promise, world }
}

export const withPools = (tell: (pools: Awaited<ReturnType<typeof start>>) => Promise<void>) => {
  const world = new World(1)
  const late = () => world.sleep(120_000).then(() => Promise.reject(new Error("timed out")))
  return world.run(async () => Promise.race([tell(await start(world)), late()]))
}
