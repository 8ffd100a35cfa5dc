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
import { StartError } from "./StartChecks.ts"

interface Given {
  readonly dataDir: Option.Option<string>
  readonly ip: Option.Option<string>
  readonly storage: Option.Option<Storage>
  readonly linkPort: Option.Option<number>
  readonly advertise: Option.Option<string>
}

type Placement = Pick<RunnerOptions, "address" | "advertise" | "linkPort" | "storage">

const listRefused = new StartError({
  detail:
    "Runners no longer share a Raft storage, so --storage takes no list of voters. Stop all runners, and move their "
    + "rooms with \"hostless convert\". Then give several runners --storage postgres://…, or a single server --storage raft."
})

/** Where the runner listens. `asked` is its `--ip`. A list in `--storage` may name this runner, and no other. */
const placeOf = Effect.fnUntraced(function*(asked: string, given: Given): Effect.fn.Return<Place, StartError> {
  const advertised = Option.getOrNull(Option.map(given.advertise, StaticPlaces.parse))
  const list = Option.isSome(given.storage) && "voters" in given.storage.value ? given.storage.value.voters : []
  const [listed, ...others] = list.map((text) => StaticPlaces.parse(text)!)
  if (others.length > 0) return yield* listRefused
  const listedPort = listed?.port ?? usualPorts.linksTcp
  if (advertised !== null) {
    if (listed !== undefined && listed.host !== advertised.host) return yield* listRefused
    const port = advertised.port === null ? listedPort : usualPorts.linksTcp
    return { address: asked, port: Option.getOrElse(given.linkPort, () => port) }
  }
  const port = Option.getOrElse(given.linkPort, () => listedPort)
  if (listed !== undefined) {
    const isOwn = (address: string) => asked === Networks.everywhere ? Networks.own()(address) : address === asked
    const own = (yield* StaticPlaces.resolve(listed, port)).find(({ address }) => isOwn(address))
    return own !== undefined && port === listedPort ? own : yield* listRefused
  }
  if (asked !== Networks.everywhere) return { address: asked, port }
  return Option.isNone(given.storage) ? { address: "127.0.0.1", port } : localOf({ address: asked, port })
})

const storageOf = ({ dataDir, storage }: Given): Effect.Effect<RunnerOptions["storage"]> =>
  Option.isSome(storage) && "url" in storage.value
    ? Effect.succeed(storage.value)
    : Effect.map(
      Option.match(dataDir, { onSome: Effect.succeed, onNone: () => EmbeddedStorage.defaultDirectory }),
      (directory) => ({ dataDir: directory })
    )

const portsTried = 64

/** Whether others count on the runner's port. Something forwards an advertised port to the usual one. */
const hasFixedPort = ({ advertise, linkPort, storage }: Given): boolean =>
  Option.isSome(linkPort) || Option.exists(advertise, (text) => StaticPlaces.parse(text)?.port != null) ||
  (Option.isNone(advertise) && Option.exists(storage, (one) => "voters" in one && one.voters.length > 0))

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
    const { address, port } = yield* placeOf(yield* OwnAddress.find(Option.getOrUndefined(given.ip)), given)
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
