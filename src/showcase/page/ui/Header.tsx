import { useAtomValue } from "@effect-atom/atom-react"
import type { JSX } from "react"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"
import { Invitation, InviteButton } from "./Invite.tsx"
import { Icon } from "./marks.tsx"

const Sound = (): JSX.Element => {
  const controller = useController()
  const muted = useAtomValue(state.muted)
  return (
    <button
      type="button"
      className="tool"
      aria-pressed={muted}
      aria-label={words.page.mute}
      title={muted ? words.page.soundsOff : words.page.soundsOn}
      onClick={() => controller.setMuted(!muted)}
    >
      <Icon name={muted ? "silence" : "sound"} />
    </button>
  )
}

export const Header = (): JSX.Element => {
  const controller = useController()
  const node = useAtomValue(state.node)
  const { refusal, room, stance } = useAtomValue(state.presence)
  const showing = useAtomValue(state.showing)
  // A lone player already has an Invite button next to the scores.
  const isAlone = useAtomValue(state.isAlone)
  return (
    <header className="head">
      <p className="wordmark">
        <span className="wordmark-game">{node?.game ?? "hostless"}</span>
        {room !== null && (
          <span className="wordmark-room">{showing === null ? room : words.replay.of(showing.of)}</span>
        )}
      </p>
      {stance === "watching" && showing === null && (
        <button
          type="button"
          className="tool tool-call"
          title={refusal ?? undefined}
          onClick={() => controller.leave()}
        >
          {refusal === null ? words.page.join : words.page.playsNext}
        </button>
      )}
      <nav className="tools" aria-label={words.page.tools}>
        {!isAlone && showing === null && <InviteButton className="tool" />}
        <Sound />
        {(stance === "playing" || stance === "joining" || showing !== null) && (
          <button
            type="button"
            className="tool"
            onClick={() => showing === null ? controller.leave() : controller.replaying.close()}
          >
            <Icon name="leave" />
            <span>{words.page.leave}</span>
          </button>
        )}
      </nav>
      <Invitation />
    </header>
  )
}
