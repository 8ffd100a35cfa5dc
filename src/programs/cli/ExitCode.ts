/** How a command reports failure. */
import { Console, Effect } from "effect"

/** Sets exit code 1 without exiting, so that finalizers still run. */
export const failed: Effect.Effect<void> = Effect.sync(() => {
  process.exitCode = 1
})

/** An error meant for the user: `detail` says what happened and what to do. */
interface UserError {
  readonly _tag: string
  readonly reason?: string
  readonly detail: string
}

/**
 * Prints the error and the option that can fix it, then sets exit code 1. `own` maps errors to options that only this
 * command has.
 */
export const complainOf = (own: Options) => (error: UserError): Effect.Effect<void> => {
  const key = `${error._tag}:${error.reason}`
  const option = own[key] ?? optionOf[key]
  const advice = option === undefined ? "" : ` See ${option}.`
  return Effect.zipRight(Console.error(`hostless: ${error.detail}${advice}`), failed)
}

export const complain = complainOf({})

/** The message for a file that cannot be written. */
export const unwritable = (file: string, error: unknown, option: string): string =>
  `Cannot write ${file} (${error instanceof Error ? error.message : String(error)}). `
  + `Choose another file with ${option}.`

type Options = Readonly<Record<string, string>>

/** The option that fixes each layer error. Layers know nothing about the command line. */
const optionOf: Options = {
  "BeatError:port": "--beat-port",
  "BeatError:address": "--ip",
  "ClientGatewayError:port": "--client-port",
  "ClientGatewayError:address": "--ip",
  "DiscoveryError:port": "--discovery-port",
  "DiscoveryError:address": "--ip",
  "GatewayError:port": "--http-port",
  "GatewayError:address": "--ip",
  "IdentityError:locked": "--data-dir",
  "IdentityError:unreadable": "--data-dir",
  "IdentityError:unwritable": "--data-dir",
  "JournalError:disk": "--data-dir",
  "JournalError:format": "--data-dir",
  "LinkError:port": "--link-port",
  "LinkError:address": "--ip",
  "RaftStorageError:io": "--data-dir",
  "RaftStorageError:locked": "--data-dir"
}
