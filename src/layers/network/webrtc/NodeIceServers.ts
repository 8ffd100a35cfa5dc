/** Turns ICE servers into the settings of `node-datachannel`, which uses at most two TURN servers and only UDP. */
import { Effect, type Scope } from "effect"
import type { IceServer as LibraryServer } from "node-datachannel"
import type { IceServer } from "../../../browser/webrtc/Driver.ts"
import type { IceError } from "../../../protocol/Routes.ts"
import * as TurnTunnel from "./TurnTunnel.ts"

/** As browsers report a server that they cannot reach. */
const unreachable = 701

interface Turn extends TurnTunnel.Server {
  readonly url: string
  readonly isStream: boolean
  readonly username: string
  readonly password: string
}

const turnOf = (url: string, { credential = "", username = "" }: IceServer): ReadonlyArray<Turn> => {
  const [, secure, host, port, tcp] = /^turn(s)?:\[?(.+?)\]?(?::(\d+))?(?:\?transport=(?:udp|(tcp)))?$/i.exec(url) ?? []
  if (host === undefined) return []
  const isTls = secure !== undefined
  const isStream = isTls || tcp !== undefined
  return [{ url, host, port: Number(port ?? (isTls ? 5_349 : 3_478)), isTls, isStream, username, password: credential }]
}

/** One server over UDP and one over a stream, if there are both. Port 443 passes the most firewalls. */
const chosenOf = (all: ReadonlyArray<Turn>): ReadonlyArray<Turn> => {
  const streams = all.filter(({ isStream }) => isStream)
  const first = [all.find(({ isStream }) => !isStream), streams.find(({ port }) => port === 443) ?? streams[0]]
  return Array.from(new Set([...first.filter((one) => one !== undefined), ...all])).slice(0, 2)
}

export type Convert = (iceServers: ReadonlyArray<IceServer>) => Promise<Array<string | LibraryServer>>

/** Tunnels to TURN servers close with the scope. `localAddress` is undefined for any address. */
export const make = (
  localAddress: string | undefined,
  onError: (error: IceError) => void
): Effect.Effect<Convert, never, Scope.Scope> =>
  Effect.map(TurnTunnel.make(localAddress), (openTunnel) => {
    const tunnels = new Map<string, Promise<number>>()
    const convert = async (turn: Turn): Promise<LibraryServer> => {
      const { host, isStream, password, port, url, username } = turn
      const login = { username, password, relayType: "TurnUdp" } as const
      if (!isStream) return { hostname: host, port, ...login }
      const open = () => openTunnel(turn, (detail) => onError({ url, code: unreachable, detail }))
      return { hostname: "127.0.0.1", port: await tunnels.getOrInsertComputed(url, open), ...login }
    }
    return async (iceServers) => [
      ...iceServers.flatMap(({ urls }) => urls).filter((url) => /^stun/i.test(url)),
      ...await Promise.all(
        chosenOf(iceServers.flatMap((server) => [server.urls].flat().flatMap((url) => turnOf(url, server)))).map(
          convert
        )
      )
    ]
  })
