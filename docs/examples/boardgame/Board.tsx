/** A plain boardgame.io board, which knows nothing of hostless. */
import type { BoardProps } from "boardgame.io/react"
import type { Table } from "./HighCard.ts"

export const Board = (props: BoardProps<Table>) => {
  const { chatMessages, ctx, G, isActive, isConnected, matchData = [], moves, playerID, sendChatMessage } = props
  const nameOf = (id: string) => matchData[Number(id)]?.name ?? `Player ${id}`
  const status = ctx.gameover
    ? `Won by ${ctx.gameover.winners.map(nameOf).join(" and ")}`
    : isActive
    ? "Your turn"
    : `Waiting for ${nameOf(ctx.currentPlayer)}`
  return (
    <main>
      <h2>{isConnected ? status : "Reconnecting…"}</h2>
      <ul className="players">
        {matchData.map(({ id, isConnected: isHere, name }) => (
          <li key={id}>{name ?? "Free seat"}{isHere === false && " (away)"}: {G.tricks[id]} tricks</li>
        ))}
      </ul>
      <p className="trick">On the table: {G.trick.map(({ card }) => card).join(", ") || "nothing"}</p>
      <p className="hand">
        {G.hands[playerID ?? ""]?.map((card) => (
          <button
            key={card}
            disabled={!isActive}
            onClick={() => moves["lay"]?.(card)}
          >
            {card}
          </button>
        ))}
      </p>
      <ul className="chat">
        {chatMessages.map(({ id, payload, sender }) => <li key={id}>{nameOf(sender)}: {String(payload)}</li>)}
      </ul>
      <form action={(form) => sendChatMessage(form.get("text"))}>
        <input name="text" aria-label="Message" required /> <button>Send</button>
      </form>
    </main>
  )
}
