/** In a server with a storage, a runner shares its process with a gateway, and operators reach both through the gateway's page. */
import { Context, Effect, Option } from "effect"
import type { Status } from "../../../protocol/Status.ts"
import { Drain } from "../../../services/cluster/Drain.ts"
import { NodeStatus } from "../../../services/node/NodeStatus.ts"

type StatusService = Context.Tag.Service<NodeStatus>

class OwnRunner extends Context.Tag("hostless/gateway/OwnRunner")<
  OwnRunner,
  { readonly status: Effect.Effect<Status>; readonly isDraining: () => boolean }
>() {}

/** The services to give the gateway, from those of the runner. */
export const from = (runner: Context.Context<Drain | NodeStatus>) => {
  let isDraining = false
  return Context.make(OwnRunner, { status: Context.get(runner, NodeStatus).status, isDraining: () => isDraining }).pipe(
    Context.add(Drain, { begin: Effect.tap(Context.get(runner, Drain).begin, () => void (isDraining = true)) })
  )
}

const draining = "this server is draining"

const whileDraining = (gateway: Status, { rooms, sharding, waitsFor }: Status): Status => {
  const { isDrained } = sharding!
  const rest = rooms.length > 0
    ? `the rooms that are still on this server (${rooms.length})`
    : "the other runners to take over this server's shards"
  return {
    ...gateway,
    waitsFor: waitsFor ?? (isDrained ? null : rest),
    sharding: { ...gateway.sharding!, isReady: false, isServing: false, notReady: draining, isDrained }
  }
}

/** The gateway is ready if it reaches a runner that can store, which is then another server's. */
const withoutStorage = (gateway: Status, { sharding, waitsFor }: Status): Status => {
  const { isReady, isServing = true, notReady = sharding!.notReady! } = gateway.sharding!
  return {
    ...gateway,
    waitsFor,
    storage: isReady ? "relieved" : "waiting",
    sharding: { ...gateway.sharding!, isReady: false, isServing: isServing && !isReady, notReady }
  }
}

/** The gateway's status, with its runner's id and progress in draining if it has one. */
export const including = (gateway: Required<StatusService>): Effect.Effect<StatusService> =>
  Effect.map(
    Effect.serviceOption(OwnRunner),
    Option.match({
      onNone: () => gateway,
      onSome: ({ isDraining, status }) => ({
        ...gateway,
        notReady: Effect.map(gateway.notReady, (reason) => isDraining() ? draining : reason),
        status: Effect.zipWith(gateway.status, status, (own, runner) => {
          // If the gateway waits for a runner, its own runner knows why there is none.
          const waitsFor = own.waitsFor && (runner.waitsFor ?? own.waitsFor)
          const now = isDraining()
            ? whileDraining(own, runner)
            : runner.storage === undefined
            ? { ...own, waitsFor }
            : withoutStorage(own, runner)
          const unwatched = runner.rooms.filter(({ room, suspended }) =>
            suspended && !now.rooms.some((one) => one.room === room)
          )
          return {
            ...now,
            ...(runner.closedRooms && { closedRooms: runner.closedRooms }),
            rooms: [...now.rooms, ...unwatched],
            players: [
              ...now.players,
              ...runner.players.filter(({ room }) => unwatched.some((one) => one.room === room))
            ],
            sharding: { ...now.sharding!, runner: runner.peerId }
          }
        })
      })
    })
  )
