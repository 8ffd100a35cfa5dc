import { connect } from "hostless/client"
import type { AnyGame } from "hostless/games"

declare const game: AnyGame
declare const addButton: (label: string, press: () => void) => void

import { listSavedMatches } from "hostless/client"

for (const { id, others } of await listSavedMatches({ game })) {
  addButton(`Continue with ${others.join(" and ")}`, () => connect({ game, resume: id }))
}
