/** The address that a node listens on: all of this machine's addresses, unless one is given. */
import { Effect } from "effect"
import { isIP } from "node:net"
import { DetailedError } from "../../services/node/DetailedError.ts"
import { everywhere, isLoopback, ownAddresses } from "../network/sockets/Networks.ts"

/** The requested address does not belong to this machine. */
export class AddressError extends DetailedError<AddressError>()("AddressError", {}) {}

/** `given` is `--ip` or `GAME_IP`. */
export const find = (given: string | undefined): Effect.Effect<string, AddressError> => {
  // The system reports IPv6 addresses in lower case and without brackets.
  const asked = given?.toLowerCase().replace(/^\[(.*)\]$/, "$1")
  if (asked === undefined || asked === "::") return Effect.succeed(everywhere)
  if (isIP(asked) === 0) {
    const detail = `"${given}" is not an IP address. Set --ip (or GAME_IP) to one such as 192.168.1.9.`
    return Effect.fail(new AddressError({ detail }))
  }
  if (asked === everywhere || isLoopback(asked) || ownAddresses().includes(asked)) return Effect.succeed(asked)
  const own = ownAddresses().filter((address) => !isLoopback(address)).join(", ")
  const detail = `${asked} is not an address of this machine. It has ${own === "" ? "only loopback" : own}. `
    + "Set --ip (or GAME_IP) to one of those, or leave it unset."
  return Effect.fail(new AddressError({ detail }))
}
