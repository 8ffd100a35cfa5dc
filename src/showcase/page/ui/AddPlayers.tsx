/** Buttons for inviting players and adding bots. */
import { useAtomValue } from "@effect-atom/atom-react"
import { type JSX, useState } from "react"
import type { BotLevel } from "../../../protocol/Session.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"
import { InviteButton } from "./Invite.tsx"

const levels: ReadonlyArray<BotLevel> = ["easy", "medium", "hard"]

export const AddPlayers = (): JSX.Element | null => {
  const controller = useController()
  const node = useAtomValue(state.node)
  const isAlone = useAtomValue(state.isAlone)
  const { stance } = useAtomValue(state.presence)
  const [isAsked, ask] = useState(false)
  if (stance !== "playing") return null
  const add = (level: BotLevel) => () => {
    controller.addBot(level)
    ask(false)
  }
  return (
    <>
      {isAlone && <p className="alone">{node?.hasBots === true ? words.company.aloneWithBots : words.company.alone}</p>}
      {isAlone && <InviteButton className="secondary" />}
      {node?.hasBots === true && (isAsked
        ? (
          <div className="company-levels" role="group" aria-label={words.company.how}>
            {levels.map((level) => (
              <button key={level} type="button" className="secondary" onClick={add(level)}>
                {words.company.levels[level]}
              </button>
            ))}
            <p className="quiet">{words.company.botHint}</p>
          </div>
        )
        : <button type="button" className="secondary" onClick={() => ask(true)}>{words.company.addBot}</button>)}
    </>
  )
}
