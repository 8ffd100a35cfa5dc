import { useAction, useView } from "hostless/react"
import { rules } from "../cards.js"

export const Chat = ({ room }) => {
  const chat = useView(room, (view) => view.chat)
  const { error, send } = useAction(room)
  const submit = (form) => void send({ _tag: "chat", text: form.get("text") })
  return (
    <aside aria-label="Chat">
      <div className="lines">
        <div role="log">{chat.map(({ id, name, text }) => <p key={id}><b>{name}</b> {text}</p>)}</div>
      </div>
      {error && <p role="alert">{error.message}</p>}
      <form className="row" action={submit}>
        <input name="text" aria-label="Message" placeholder="Say something" maxLength={rules.chatLength} autoComplete="off" required />
        <button>Send</button>
      </form>
    </aside>
  )
}
