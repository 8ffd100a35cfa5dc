/** Shows your own card on the pile at once. What follows from it arrives with the host's answer. */
import type { Draft } from "hostless/games"
import type { Claim, PrivateView, View } from "./schemas.ts"

type Seen = Draft<{ view: View; privateView: PrivateView; seat: number }>

const show = ({ privateView, seat, view }: Seen, card: string, top: string, faceDown: boolean) => {
  if (!privateView.hand.includes(card)) return
  privateView.hand = privateView.hand.filter((other) => other !== card)
  view.handSizes[seat]--
  Object.assign(view, { top, faceDown, suspect: null })
}

export const predictMoves = {
  play: (seen: Seen, card: string) => show(seen, card, card, false),
  claim: (seen: Seen, { card, suit }: typeof Claim.Type) => show(seen, card, `8${suit}`, true)
}
