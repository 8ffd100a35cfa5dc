/** The options with which `serve` runs a game file on a peer cluster. */
import { Redacted } from "effect"
import * as Invitation from "../../../src/protocol/Invitation.ts"

export const invitation: string = Redacted.value(Invitation.create((length) => new Uint8Array(length).fill(7)))

export const invited: ReadonlyArray<string> = ["--private", "--join", invitation]

export const withoutMajority: ReadonlyArray<string> = [...invited, "--election", "bully"]

/** For a majority of the servers at these addresses. Each also needs `--data-dir`. */
export const listed = (addresses: Iterable<string>): ReadonlyArray<string> => [
  "--join",
  invitation,
  "--peer",
  [...addresses].join()
]
