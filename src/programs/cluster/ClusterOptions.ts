/** Options for runners and gateways. */
import { Options } from "@effect/cli"
import { Config, Effect } from "effect"
import * as StaticPlaces from "../../layers/network/discovery/StaticPlaces.ts"
import * as StorageAddress from "../../layers/server/storage/StorageAddress.ts"
import { type SignIn, signIns } from "../../protocol/Stores.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import { StartError } from "../node/NodeProgram.ts"

const unknownStorage =
  "--storage takes embedded or postgres://USER:PASSWORD@HOST:PORT/DATABASE, and so does GAME_STORAGE."

const listRefused =
  "Runners no longer share a Raft storage, so --storage (or GAME_STORAGE) takes no list of voters. Stop all runners, and move their "
  + "rooms with \"hostless convert\". Then give several runners --storage postgres://…, or a single server --storage embedded."

/** The error does not echo the value, which may contain a password. */
export const storage = (description: string) =>
  OptionChecks.optional(
    OptionChecks.parsedOption(
      Options.withFallbackConfig(Options.text("storage"), Config.string("GAME_STORAGE")),
      StorageAddress.parse,
      (text) => /^raft:/i.test(text) ? listRefused : unknownStorage
    ),
    "URL",
    description
  )

export const newGame = OptionChecks.optional(
  Options.text("new-game"),
  "NAME",
  "this game's name, to confirm once that it may start on a storage that holds only other games' unfinished rooms, players or replays"
)

export const without = OptionChecks.optional(
  OptionChecks.parsed("without", "guests, onAuth, or both with a comma between them", (text) => {
    const names = text.split(",").map((name) => signIns.find((one) => one.toLowerCase() === name.trim().toLowerCase()))
    return names.includes(undefined) ? null : [...new Set(names as ReadonlyArray<SignIn>)]
  }),
  "guests|onAuth",
  "confirms once that the server file no longer has this member, which the storage has been served with"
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

export const advertise = OptionChecks.optional(
  OptionChecks.parsedOption(
    Options.withFallbackConfig(Options.text("advertise"), Config.string("GAME_ADVERTISE")),
    (text) => StaticPlaces.parseReachable(text) && text.trim(),
    (text) =>
      `--advertise and GAME_ADVERTISE take the HOST or HOST:PORT at which others reach this runner, not ${
        JSON.stringify(text.slice(0, 80))
      }.`
  ),
  "HOST[:PORT]",
  "with --storage, where other runners and gateways reach this one, such as a container's published port (or GAME_ADVERTISE; default: where it listens)"
)
