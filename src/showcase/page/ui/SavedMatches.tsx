/** The lobby's offers to return to a seat that this browser has used. */
import { useAtomValue } from "@effect-atom/atom-react"
import { type JSX, useEffect, useState } from "react"
import type { SavedMatch, SavedSeat } from "../../../browser/client/index.ts"
import { describeSaved } from "../../../browser/shell/SavedWords.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"

type Match = SavedMatch & { readonly seat: SavedSeat }

/** Nothing reports that another tab has closed. */
const loadEveryMs = 2_000

const Row = ({ match }: { readonly match: Match }): JSX.Element | null => {
  const controller = useController()
  const [step, setStep] = useState<"offer" | "question" | "closeFirst" | "forgotten">("offer")
  const texts = describeSaved(match)
  const forget = (): void => void match.forget().then(() => setStep("forgotten"), () => setStep("closeFirst"))
  if (step === "forgotten") return null
  return (
    <div className="saved" role="group" aria-label={texts.title}>
      {step === "offer"
        ? (
          <button type="button" className="secondary resume" onClick={() => controller.resume(match.seat)}>
            {texts.title}
            <small>{texts.detail}</small>
          </button>
        )
        : <p role="alert">{texts[step]}</p>}
      {step !== "offer" && <button type="button" className="secondary" onClick={forget}>{texts.forget}</button>}
      <button type="button" className="secondary" onClick={() => setStep(step === "offer" ? "question" : "offer")}>
        {step === "offer" ? texts.forget : texts.keep}
      </button>
    </div>
  )
}

/** The room behind the lobby may also hold a seat that the list lacks, such as one that an earlier release has stored. */
export const SavedMatches = (): JSX.Element | null => {
  const controller = useController()
  const vacant = useAtomValue(state.offers)
  const game = useAtomValue(state.node)?.game
  const [matches, setMatches] = useState<ReadonlyArray<Match> | null>(null)
  useEffect(() => {
    const load = (): void => void controller.session.savedMatches?.().then(setMatches)
    const timer = setInterval(load, loadEveryMs)
    load()
    return () => clearInterval(timer)
  }, [controller, game])
  if (matches === null) return null
  const unlisted = vacant.filter(({ token }) => matches.every(({ seat }) => seat.token !== token))
  return (
    <div className="offers">
      {matches.map((match) => <Row key={match.id} match={match} />)}
      {unlisted.map((seat) => (
        <button
          key={seat.token}
          type="button"
          className="primary"
          onClick={() => controller.resume(seat)}
        >
          {words.lobby.continueAs(seat.profile.name)}
        </button>
      ))}
    </div>
  )
}
