/** The timeouts that grow with a path's allowance (see `Path`). */

/** Their defaults, which suit a LAN. */
export const defaults = {
  suspectAfterMs: 250,
  headStartMs: 40,
  okMs: 100,
  coordinatorMs: 500,
  repeatMs: 100,
  probeMs: 150,
  handoverMs: 500,
  freezeAfterMs: 500
}

export type Name = keyof typeof defaults

/** How many round trips each one waits for. Where giving up is costly, that includes one to resend a lost packet. */
const roundTrips: { readonly [name in Name]: number } = {
  suspectAfterMs: 1,
  headStartMs: 1,
  okMs: 2,
  coordinatorMs: 3,
  repeatMs: 1,
  probeMs: 1,
  handoverMs: 4,
  freezeAfterMs: 2
}

/** A timeout on a path with this allowance. One that the user has changed from its default is used as it is. */
export const of = <N extends Name>(settings: { readonly [name in N]: number }, name: N, allowanceMs: number): number =>
  settings[name] === defaults[name] ? settings[name] + roundTrips[name] * allowanceMs : settings[name]
