import { useState } from "react"
import { rules } from "../settings.ts"
import type { Entry } from "./entry.ts"
import { SavedMatches } from "./SavedMatches.tsx"

const { max, min } = rules.players

export const Logo = () => (
  <h1 className="logo">
    Scribble Night
    <svg viewBox="0 0 200 14" aria-hidden>
      <path d="M4 8q12-8 24 0t24 0 24 0 24 0 24 0 24 0 24 0 24 0" />
    </svg>
  </h1>
)

interface WelcomeProps {
  readonly isInvited: boolean
  /** The attempt that has just failed, and why. */
  readonly last?: Entry
  readonly problem?: string
  readonly onEnter: (entry: Entry) => void
}

export const Welcome = ({ isInvited, last, onEnter, problem }: WelcomeProps) => {
  const [name, setName] = useState(last?.name ?? "")
  const [code, setCode] = useState(last?.code ?? "")
  const place = { code: code.trim() || undefined, invited: isInvited }
  return (
    <main className="welcome">
      <Logo />
      <p>Draw on your phone, and guess what your friends are drawing. For {min} to {max} players and one TV.</p>
      <SavedMatches onResume={(match) => onEnter({ name: match.name, resume: match.id, invited: false })} />
      <form className="card" action={() => onEnter({ ...place, name: name.trim() })}>
        {!isInvited && (
          <label>
            Room code
            <input
              className="code"
              value={code}
              onChange={({ target }) => setCode(target.value)}
              placeholder="ABC-123"
              autoCapitalize="characters"
              autoComplete="off"
              spellCheck={false}
              required
            />
          </label>
        )}
        <label>
          Your name
          <input
            value={name}
            onChange={({ target }) => setName(target.value)}
            maxLength={16}
            pattern=".*\S.*"
            required
          />
        </label>
        {problem && <p className="problem" role="alert">{problem}</p>}
        <button className="primary">Join</button>
      </form>
      <button onClick={() => onEnter({ ...place, name: null })}>
        {isInvited || place.code ? "Use this screen as the TV" : "Start a game on this TV"}
      </button>
    </main>
  )
}
