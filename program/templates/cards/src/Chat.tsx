import { useLobby, useMoves } from "hostless/react"
import { rules } from "../cards.ts"
import type { RoomProps } from "./props.ts"

export const Chat = ({ room }: RoomProps) => {
  const { chat } = useLobby(room)
  const { error, moves } = useMoves(room)
  const submit = (form: FormData) => void moves.chat(String(form.get("text")))
  return (
    <aside aria-label="Chat">
      <div className="lines">
        <div role="log">
          {chat.map(({ id, name, text }) => (
            <p key={id}>
              <b>{name}</b> {text}
            </p>
          ))}
        </div>
      </div>
      {error && <p role="alert">{error.message}</p>}
      <form className="row" action={submit}>
        <input
          name="text"
          aria-label="Message"
          placeholder="Say something"
          maxLength={rules.chatLength}
          autoComplete="off"
          required
        />
        <button>Send</button>
      </form>
    </aside>
  )
}
