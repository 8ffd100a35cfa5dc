/** Works out a runner's address, port and data directory from its options. */
import { Array as Arr, Effect, Option } from "effect"
import { usualPorts } from "../../protocol/Ports.ts"
import type { Place } from "../../services/Discovery.ts"
import * as StaticPlaces from "../network/discovery/StaticPlaces.ts"
import * as LinkListener from "../network/links/LinkListener.ts"
import * as Networks from "../network/sockets/Networks.ts"
import { localOf } from "../server/placement/RunnerPlaces.ts"
import type { Storage } from "../server/storage/StorageAddress.ts"
import type { RunnerOptions } from "./ClusterNode.ts"
import * as EmbeddedStorage from "./directory/EmbeddedStorage.ts"
import * as OwnAddress from "./OwnAddress.ts"

interface Given {
  readonly dataDir: Option.Option<string>
  readonly ip: Option.Option<string>
  readonly storage: Option.Option<Storage>
  readonly linkPort: Option.Option<number>
  readonly advertise: Option.Option<string>
}

type Placement = Pick<RunnerOptions, "address" | "advertise" | "linkPort" | "storage">

/** Where the runner listens. `asked` is its `--ip`. */
const placeOf = (asked: string, { advertise, linkPort, storage }: Given): Place => {
  const place = { address: asked, port: Option.getOrElse(linkPort, () => usualPorts.linksTcp) }
  if (Option.isSome(advertise) || asked !== Networks.everywhere) return place
  return Option.isNone(storage) ? { ...place, address: "127.0.0.1" } : localOf(place)
}

const storageOf = ({ dataDir, storage }: Given): Effect.Effect<RunnerOptions["storage"]> =>
  Option.isSome(storage) && storage.value !== "embedded"
    ? Effect.succeed(storage.value)
    : Effect.map(
      Option.match(dataDir, { onSome: Effect.succeed, onNone: () => EmbeddedStorage.defaultDirectory }),
      (directory) => ({ dataDir: directory })
    )

const portsTried = 64

/** Whether others count on the runner's port. Something forwards an advertised port to the usual one. */
const hasFixedPort = ({ advertise, linkPort }: Given): boolean =>
  Option.isSome(linkPort) || Option.exists(advertise, (text) => StaticPlaces.parse(text)?.port != null)

/**
 * Runs a runner at its place, once it has its port. Without `--ip` and `--storage`, it listens on loopback. A `server` has
 * its gateway in the same process, so on the embedded storage it needs no port.
 *
 * Without a port, or with 0, it takes the first free one from 43234. That is not a random port, because a process takes
 * over at once only from a crashed one that had the same address.
 */
export const placed = Effect.fnUntraced(
  function*<E, R>(role: "runner" | "server", asked: Given, run: (placement: Placement) => Effect.Effect<void, E, R>) {
    const given = { ...asked, linkPort: Option.filter(asked.linkPort, (port) => port !== 0) }
    const { address, port } = placeOf(yield* OwnAddress.find(Option.getOrUndefined(given.ip)), given)
    const storage = yield* storageOf(given)
    const others = hasFixedPort(given) ? [] : Arr.range(port + 1, port + portsTried - 1)
    const listener = role === "server" && !("url" in storage)
      ? null
      : yield* LinkListener.bind(address, [port, ...others])
    const placement = {
      address,
      linkPort: listener?.port ?? port,
      advertise: Option.getOrUndefined(given.advertise),
      storage
    }
    yield* Effect.provideService(run(placement), LinkListener.Bound, listener)
  },
  Effect.scoped
)
