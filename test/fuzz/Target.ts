/** A fuzz target: code that parses untrusted input. */
export interface Target {
  readonly name: string
  /** The seed inputs. */
  readonly seeds: () => ReadonlyArray<Uint8Array>
  /** Rejects or throws if the parser has a bug. */
  readonly run: (input: Uint8Array) => void | Promise<void>
  /** A limit on the number of inputs, for targets that leak a little with each. */
  readonly runsMax?: number
  /** Releases the resources shared by all of the target's runs. */
  readonly close?: () => Promise<void>
}
