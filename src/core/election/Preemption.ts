/** Preemption: the node with the highest id takes over from a healthy host, by a handover. */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Declaration } from "../../protocol/Reign.ts"

/**
 * The node among `ready` that the host should hand over to: a higher one, unless that is overloaded. If the host is
 * overloaded, any healthy node will do. A node that handed over to a lower one was overloaded, whatever is known here, so
 * it must be healthy too.
 */
export const preemptor = (
  host: PeerId,
  ready: ReadonlyArray<PeerId>,
  { cause, over }: Pick<Declaration, "cause" | "over">,
  { tooSlow, well }: Readonly<Record<"tooSlow" | "well", ReadonlyArray<PeerId>>>
): PeerId | undefined => {
  const isSlow = tooSlow.includes(host)
  const gaveUp = cause === "handover" ? over.map((ended) => ended.host) : []
  const isFit = (id: PeerId): boolean => isSlow || gaveUp.includes(id) ? well.includes(id) : !tooSlow.includes(id)
  return ready.filter((id) => isFit(id) && (isSlow || id > host)).sort().at(-1)
}
