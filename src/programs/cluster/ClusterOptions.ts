/** Options for runners and gateways. */
import { Options } from "@effect/cli"
import { Config, Effect, Option } from "effect"
import { lookup } from "node:dns/promises"
import { join } from "node:path"
import * as StaticPlaces from "../../layers/discovery/StaticPlaces.ts"
import type { RunnerOptions } from "../../layers/node/ClusterNode.ts"
import { isAddress } from "../../layers/postgres/PostgresAddress.ts"
import * as Networks from "../../layers/sockets/Networks.ts"
import { usualPorts } from "../../protocol/Ports.ts"
import type * as NodeOptions from "../NodeOptions.ts"
import { StartError } from "../NodeProgram.ts"
import * as OptionChecks from "../OptionChecks.ts"
import * as OwnAddress from "../OwnAddress.ts"
import { stateDirectory } from "../StateDirectory.ts"

export type Storage = { readonly url: string } | { readonly voters: ReadonlyArray<string> }

const parse = (text: string): Storage | null => {
  if (isAddress(text)) return { url: text }
  if (text.toLowerCase() === "raft") return { voters: [] }
  const voters = /^raft:(?:\/\/)?(.+)/i.exec(text)?.[1]!.split(",").map((one) => one.trim())
  return voters?.every((one) => StaticPlaces.parse(one) !== null) ? { voters } : null
}

/** The error does not echo the value, which may contain a password. */
export const storage = (description: string) =>
  OptionChecks.optional(
    OptionChecks.parsedOption(
      Options.withFallbackConfig(Options.text("storage"), Config.string("GAME_STORAGE")),
      parse,
      () =>
        "--storage takes raft:HOST:PORT,HOST:PORT,… or postgres://USER:PASSWORD@HOST:PORT/DATABASE, and so does GAME_STORAGE."
    ),
    "URL",
    description
  )

/** A fixed key for pages and metrics, shared by all processes and kept across restarts. */
export const key = Config.string("GAME_KEY").pipe(
  Config.map((text) => text.toLowerCase()),
  Config.withDefault(undefined),
  Effect.orDie,
  Effect.filterOrFail(
    (given) => given === undefined || /^[0-9a-f]{32}$/.test(given),
    () =>
      new StartError({ detail: "GAME_KEY takes 32 hexadecimal digits. Generate one with \"openssl rand -hex 16\"." })
  )
)

const resolve = (text: string) => {
  const { host, port } = StaticPlaces.parse(text)!
  return Effect.tryPromise({
    try: async () => ({
      address: (await lookup(host, { verbatim: false })).address,
      port: port ?? usualPorts.linksTcp
    }),
    catch: () => text
  })
}

interface Given extends Pick<NodeOptions.Given, "cluster" | "dataDir" | "ip"> {
  readonly storage: Option.Option<Storage>
  readonly linkPort: Option.Option<number>
  readonly recover?: Option.Option<string>
}

/** A runner's address and storage. Without `--ip` and `--storage`, it forms a cluster of one on loopback. */
export const placement = Effect.fnUntraced(function*(given: Given, game: string) {
  const chosen = Option.getOrElse(given.storage, (): Storage => ({ voters: [] }))
  const recover = given.recover && Option.getOrUndefined(given.recover)
  const [unresolved, named] = yield* Effect.partition("url" in chosen ? [] : chosen.voters, resolve, {
    concurrency: "unbounded"
  })
  const asked = yield* OwnAddress.find(Option.getOrUndefined(given.ip))
  const isAnywhere = asked === Networks.everywhere
  const own = named.filter(({ address, port }) =>
    (isAnywhere ? Networks.isLoopback(address) || Networks.ownAddresses().includes(address) : address === asked) &&
    Option.getOrElse(given.linkPort, () => port) === port
  )
  if (own.length > 1) {
    return yield* new StartError({
      detail: "--storage lists several runners on this machine. Use --ip or the port option to say which one this is."
    })
  }
  const place = own[0] ?? {
    address: isAnywhere && Option.isNone(given.storage) ? "127.0.0.1" : Networks.addressesOf(asked)[0],
    port: Option.getOrElse(given.linkPort, () => usualPorts.linksTcp)
  }
  if ("url" in chosen) {
    if (recover !== undefined) return yield* new StartError({ detail: "--recover only applies to Raft storage." })
    return { address: place.address, linkPort: place.port, storage: chosen as RunnerOptions["storage"] }
  }
  const voters = named.length > 0 ? named : [place]
  const { find, seenFileOf } = yield* Effect.promise(() => import("./RunnerData.ts"))
  const parent = Option.getOrNull(given.dataDir) ?? join(yield* stateDirectory, "runners")
  const wanted = {
    game,
    cluster: given.cluster,
    place,
    voters,
    isChosen: Option.isSome(given.dataDir),
    recovers: recover !== undefined
  }
  if (unresolved.length > 0) {
    yield* Effect.logWarning(`Cannot resolve ${unresolved.join(", ")} in --storage. Looking for a running cluster.`)
  }
  const storage: RunnerOptions["storage"] = {
    voters,
    unresolved,
    recover,
    ...yield* find(parent, wanted),
    // Without a list, the runner is not looking for a cluster.
    ...(chosen.voters.length === 0 ? { foundAfterMs: 0 } : { seenFile: seenFileOf(parent, wanted, chosen.voters) })
  }
  return { address: place.address, linkPort: place.port, storage }
})
