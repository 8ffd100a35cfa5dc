/** Works out a runner's address, port and data directory from its options. */
import { Effect, Option } from "effect"
import { isIP } from "node:net"
import { join } from "node:path"
import { usualPorts } from "../../protocol/Ports.ts"
import type { Place } from "../../services/Discovery.ts"
import { localOf, textOf } from "../cluster/RunnerPlaces.ts"
import * as StaticPlaces from "../network/discovery/StaticPlaces.ts"
import * as Networks from "../network/sockets/Networks.ts"
import type { RunnerOptions } from "./ClusterNode.ts"
import * as OwnAddress from "./OwnAddress.ts"
import * as RunnerData from "./RunnerData.ts"
import { StartError } from "./StartChecks.ts"
import { stateDirectory } from "./StateDirectory.ts"
import type { Storage } from "./StorageAddress.ts"

interface Given {
  readonly cluster: string
  readonly dataDir: Option.Option<string>
  readonly ip: Option.Option<string>
  readonly storage: Option.Option<Storage>
  readonly linkPort: Option.Option<number>
  readonly advertise: Option.Option<string>
  readonly recover?: Option.Option<string>
}

type Placement = Pick<RunnerOptions, "address" | "advertise" | "linkPort" | "storage">

const resolveEveryMs = 1_000

const listOf = ({ storage }: Given): ReadonlyArray<string> =>
  Option.isSome(storage) && "voters" in storage.value ? storage.value.voters : []

const entriesOf = (given: Given): ReadonlyArray<StaticPlaces.HostPort> =>
  listOf(given).map((text) => StaticPlaces.parse(text)!)

/** The first address of each listed runner whose name resolves. */
const resolveList = (given: Given): Effect.Effect<ReadonlyArray<Place>> =>
  Effect.map(
    Effect.forEach(entriesOf(given), (one) => StaticPlaces.resolve(one, usualPorts.linksTcp), {
      concurrency: "unbounded"
    }),
    (found) => [...new Map(found.flatMap(([first]) => first ? [[textOf(first), first]] : [])).values()]
  )

/** The listed places that may be this runner's. `asked` is its `--ip`. */
const ownAmong = (listed: ReadonlyArray<Place>, asked: string, { linkPort }: Given): ReadonlyArray<Place> =>
  listed.filter(({ address, port }) =>
    (asked === Networks.everywhere ? Networks.own()(address) : address === asked) &&
    Option.getOrElse(linkPort, () => port) === port
  )

/** Where a runner listens unless it finds its own address in the list. */
const defaultPlace = (asked: string, given: Given): Place => {
  const advertised = Option.getOrNull(Option.map(given.advertise, StaticPlaces.parse))
  const entry = entriesOf(given).find(({ host }) => host === advertised?.host && advertised.port === null)
  const port = Option.getOrElse(given.linkPort, () => entry?.port ?? usualPorts.linksTcp)
  if (advertised !== null || asked !== Networks.everywhere) return { address: asked, port }
  return Option.isNone(given.storage) ? { address: "127.0.0.1", port } : localOf({ address: asked, port })
}

const storageOf = Effect.fnUntraced(
  function*(given: Given, where: Pick<RunnerData.Wanted, "game" | "otherPlace" | "place" | "voters">) {
    const recover = given.recover && Option.getOrUndefined(given.recover)
    if (Option.isSome(given.storage) && "url" in given.storage.value) {
      if (recover !== undefined) return yield* new StartError({ detail: "--recover only applies to Raft storage." })
      return given.storage.value
    }
    const parent = Option.getOrNull(given.dataDir) ?? join(yield* stateDirectory, "runners")
    const wanted: RunnerData.Wanted = {
      ...where,
      cluster: given.cluster,
      voters: where.voters.length > 0 ? where.voters : [where.place],
      isChosen: Option.isSome(given.dataDir),
      recovers: recover !== undefined
    }
    const list = listOf(given)
    return {
      recover,
      ...yield* RunnerData.find(parent, wanted),
      // Without a list, the runner is not looking for a cluster.
      ...list.length === 0
        ? { voters: [where.place], foundAfterMs: 0 }
        : { voters: [], unresolved: list, seenFile: RunnerData.seenFileOf(parent, wanted, list) }
    }
  }
)

/** Waits until a listed name points to this machine, and returns that place if the runner does not listen there. */
const correctionOf = Effect.fnUntraced(function*(place: Place, asked: string, given: Given) {
  const [own] = yield* Effect.repeat(
    Effect.delay(Effect.map(resolveList(given), (listed) => ownAmong(listed, asked, given)), resolveEveryMs),
    { until: (found) => found.length === 1 }
  )
  if (textOf(own!) === textOf(place)) return yield* Effect.never
  yield* Effect.annotateLogs(
    Effect.logInfo("A name in --storage now points to this machine. Restarting at its address."),
    {
      address: textOf(own!)
    }
  )
  return own!
})

/**
 * Runs a runner at its place. Without `--ip` and `--storage`, it forms a cluster of one on loopback. A runner whose own
 * name does not resolve yet has to guess its address and port, and is run again if the guess turns out to be wrong.
 */
export const placed = Effect.fnUntraced(
  function*<E, R>(given: Given, game: string, run: (placement: Placement) => Effect.Effect<void, E, R>) {
    const advertise = Option.getOrUndefined(given.advertise)
    const asked = yield* OwnAddress.find(Option.getOrUndefined(given.ip))
    const voters = yield* resolveList(given)
    const runAt = (bound: Place, otherPlace?: Place) =>
      Effect.flatMap(
        storageOf(given, { game, voters, otherPlace, place: localOf(bound) }),
        (storage) => run({ address: bound.address, linkPort: bound.port, advertise, storage })
      )
    const own = ownAmong(voters, asked, given)
    const guess = defaultPlace(asked, given)
    if (advertise !== undefined) return yield* runAt(guess, own.length === 1 ? own[0] : undefined)
    if (own.length > 1) {
      return yield* new StartError({
        detail: "--storage lists several runners on this machine. Use --ip or the port option to say which one this is."
      })
    }
    if (own.length === 1 || entriesOf(given).every(({ host }) => isIP(host) !== 0)) return yield* runAt(own[0] ?? guess)
    const corrected = yield* Effect.raceFirst(Effect.as(runAt(guess), null), correctionOf(guess, asked, given))
    if (corrected !== null) yield* runAt(corrected, guess)
  }
)
