/** Offers the matches that were played in this browser. */
import type { SavedMatch } from "hostless/client"
import { useSavedMatches } from "hostless/react"
import game from "../game.ts"

const titleOf = ({ others }: SavedMatch) =>
  others.length === 0 ? "Continue your game" : `Continue with ${new Intl.ListFormat("en").format(others)}`

const detailOf = ({ isOpen, name, playedAtMs }: SavedMatch) => {
  const when = isOpen ? "Open in another tab" : new Date(playedAtMs).toLocaleDateString("en", { dateStyle: "medium" })
  return name === null ? when : `You are ${name} · ${when}`
}

const forget = (match: SavedMatch) =>
  confirm("Forget this game? You will lose your seat.") && match.forget().catch((error) => alert(error.message))

export const SavedMatches = ({ onResume }: { onResume: (match: SavedMatch) => void }) =>
  useSavedMatches({ game }).map((match) => (
    <div key={match.id} className="saved" role="group" aria-label={titleOf(match)}>
      <button
        type="button"
        onClick={() => onResume(match)}
      >
        {titleOf(match)}
        <small>{detailOf(match)}</small>
      </button>
      <button
        type="button"
        onClick={() => forget(match)}
      >
        Forget
      </button>
    </div>
  ))
