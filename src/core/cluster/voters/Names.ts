/** How runners are named in messages and in an operator's commands. */
import type { Runner } from "../../../protocol/Voters.ts"

export const addressOf = ({ place }: Pick<Runner, "place">): string | null =>
  place && `${place.address.includes(":") ? `[${place.address}]` : place.address}:${place.port}`

export const shortId = (id: string): string => id.slice(0, 8)

export const labelOf = (runner: Runner): string =>
  runner.name ?? runner.listedAs ?? addressOf(runner) ?? shortId(runner.id)

/** The runners that a name, an address or an id refers to. */
export const named = <R extends Runner>(runners: ReadonlyArray<R>, text: string): ReadonlyArray<R> =>
  runners.filter((one) =>
    [one.name, one.listedAs, addressOf(one), one.place?.address, one.peerId, one.id, shortId(one.id)].includes(text)
  )
