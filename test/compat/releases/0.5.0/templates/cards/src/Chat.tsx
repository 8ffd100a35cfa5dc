import { useAction, useView } from "hostless/react"
import { rules } from "../cards.ts"
import type { RoomProps } from "./props.ts"

export const Chat = ({ room }: RoomProps) => {
  const chat = useView(room, (view) => view.chat)
  const { error, send } = useAction(room)
  const submit = (form: FormData) => void send({ _tag: "chat", text: String(form.get("text")) })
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
