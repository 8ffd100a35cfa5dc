/** Thin clients on a virtual LAN: a node's client port, and clients that each have their own machine. */
import { Effect, Layer } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { PlayerKey } from "../../../protocol/Invitation.ts"
import { usualPorts } from "../../../protocol/Ports.ts"
import type { ClientPort } from "../../../services/clients/ClientPort.ts"
import type { GameClient } from "../../../services/clients/GameClient.ts"
import type { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ServerList, type ServerListError } from "../../../services/network/ServerList.ts"
import * as GameClientRemote from "../../clients/GameClientRemote.ts"
import * as ClientGatewayUdp from "../../clients/sessions/ClientGatewayUdp.ts"
import * as ServerListCore from "../../network/discovery/ServerListCore.ts"
import * as UdpEndpoint from "../../network/udp/UdpEndpoint.ts"
import * as VirtualDatagrams from "./VirtualDatagrams.ts"
import { take, type VirtualLan } from "./VirtualLan.ts"

const endpoint = Effect.fnUntraced(function*(lan: VirtualLan, id: PeerId, port: number) {
  const machine = yield* lan.join(id)
  const { address } = machine.place
  const options = { address, port, connected: false }
  return yield* Effect.orDie(UdpEndpoint.make(lan.datagrams(machine), options))
})

/** The client port of the node whose identity is provided. */
export const portLayer = (
  lan: VirtualLan
): Layer.Layer<ClientGatewayUdp.ClientEndpoint | ClientPort, never, NodeIdentity> =>
  Layer.orDie(Layer.unwrapEffect(
    Effect.map(
      NodeIdentity,
      ({ peerId }) => ClientGatewayUdp.endpointLayerOn(endpoint(lan, peerId, usualPorts.clients))
    )
  ))

const serverList = (
  lan: VirtualLan,
  id: PeerId,
  cluster: string,
  playerKey: PlayerKey | undefined
): Layer.Layer<ServerList> =>
  Layer.scoped(
    ServerList,
    Effect.gen(function*() {
      const machine = yield* lan.join(id)
      const { receive, service } = yield* ServerListCore.make(cluster, VirtualDatagrams.macOf(machine), (question) => {
        for (const other of lan.network.neighbours(machine)) {
          lan.network.datagram(
            machine,
            other,
            "announcement",
            question,
            (bytes) => other.machine.onAnnouncement?.(bytes, { machine, address: machine.towards(other.address) })
          )
        }
      }, playerKey)
      yield* take(machine, "onAnswer", (datagram, from) => receive(datagram, { address: from, place: from }, null))
      return service
    })
  )

export interface Options extends Omit<GameClientRemote.Options, "address"> {
  /** The id of the client's virtual machine. It has no other meaning. */
  readonly machine: PeerId
  readonly cluster: string
}

/** The virtual equivalent of `GameClientRemote.layer`. Like nodes, each client must be built separately. */
export const layer = (
  lan: VirtualLan,
  { cluster, machine, ...options }: Options
): Layer.Layer<GameClient | CurrentGame, ServerListError> =>
  GameClientRemote.layerOn(endpoint(lan, machine, 0), options).pipe(
    Layer.provide(serverList(lan, machine, cluster, options.playerKey))
  )
