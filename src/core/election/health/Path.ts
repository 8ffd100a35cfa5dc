/**
 * Measures the path to one peer and derives its *allowance*: how long an answer may take on that path, which is the mean
 * round trip plus four deviations, as in RFC 6298. Timeouts grow by it (see `Timeouts`).
 *
 * On a LAN the allowance is 0. A busy machine also answers late, but not always, so a path counts as long only if almost
 * none of its round trips are short. All times are in milliseconds.
 */
export interface Path {
  samples: number
  meanMs: number
  deviationMs: number
  /** The smoothed fraction of round trips that were short. */
  shortShare: number
}

/** A round trip below this is short. Even busy Wi-Fi has many of them. */
const shortMs = 15
/** A pause of this node makes a few round trips look short, because paused time is not counted. */
const shortShareMax = 0.1
/** The number of samples that the averages cover. A LAN must be slow for about 15 s before it counts as long. */
const meanSamples = 16
const shareSamples = 128
/** The cap on the allowance, so that no peer can delay a failover for longer. */
export const allowanceMsMax = 1_000
/** After a faster handshake, the first heartbeats arrive in time without any allowance. */
const slowHandshakeMs = 150

/** The allowance that a link has earned by the duration of its handshake, which takes at least one round trip. */
export const allowanceAfter = (handshakeMs: number): number =>
  handshakeMs < slowHandshakeMs ? 0 : Math.min(handshakeMs, allowanceMsMax)

/** `firstMs` is the allowance until the first sample. */
export const make = (firstMs: number): Path => ({ samples: 0, meanMs: firstMs, deviationMs: 0, shortShare: 0 })

export const sample = (path: Path, roundTripMs: number): void => {
  const samples = ++path.samples
  path.shortShare += (Number(roundTripMs < shortMs) - path.shortShare) / Math.min(samples, shareSamples)
  if (samples === 1) path.meanMs = roundTripMs
  // A peer that was paused answers seconds late, which says nothing about the path.
  const errorMs = Math.min(roundTripMs - path.meanMs, path.meanMs + shortMs)
  const gain = 1 / Math.min(samples, meanSamples)
  path.meanMs += gain * errorMs
  path.deviationMs += gain * (Math.abs(errorMs) - path.deviationMs)
}

export const allowanceMs = ({ deviationMs, meanMs, shortShare }: Path): number =>
  shortShare > shortShareMax ? 0 : Math.min(meanMs + 4 * deviationMs, allowanceMsMax)

/** The largest allowance of the peers that are not suspected, for a timeout that waits for all of them. */
export const longestOf = (
  peers: ReadonlyMap<unknown, { readonly state: "up" | "suspect"; readonly allowanceMs?: number }>
): number => {
  let longestMs = 0
  for (const { allowanceMs = 0, state } of peers.values()) {
    if (state === "up") longestMs = Math.max(longestMs, allowanceMs)
  }
  return longestMs
}
